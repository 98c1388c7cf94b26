package dev.tidings.console.flow;

import static java.util.Comparator.comparing;
import static java.util.Comparator.reverseOrder;

import dev.tidings.console.web.View;
import dev.tidings.operations.flow.QueueFlow;
import dev.tidings.operations.flow.ServiceFlow;
import dev.tidings.operations.sample.Sample;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model of the page Flow.
 *
 * @param focus the service that the user chose; null for all
 * @param queues those of the focus and those that it publishes to, the worst first
 */
public record FlowPage(Sample sample, @Nullable String focus, List<QueueFlow> queues, List<ServiceFlow> publishers) {

    private static final int MOST_ROWS = 250;

    static FlowPage of(Sample sample, @Nullable String focus) {
        var queues = sample.flow().queues().stream()
                .filter(each -> focus == null
                        || each.service().equals(focus)
                        || each.publishers().contains(focus))
                .sorted(comparing(QueueFlow::severity, reverseOrder())
                        .thenComparing(each -> !each.service().equals(focus)))
                .toList();
        var publishers = sample.flow().services().stream()
                .filter(each -> focus == null
                        || each.name().equals(focus)
                        || sample.flow().queuesOf(focus).stream()
                                .anyMatch(queue -> queue.publishers().contains(each.name())))
                .toList();
        return new FlowPage(sample, focus, queues, publishers);
    }

    public List<QueueFlow> rows() {
        return queues.subList(0, Math.min(queues.size(), MOST_ROWS));
    }

    public FlowMap map(View view) {
        return new MapLayout(this, view).map();
    }

    /** Returns the services that get messages of this one. */
    public List<String> receiversOf(ServiceFlow publisher) {
        return sample.flow().queues().stream()
                .filter(queue ->
                        queue.inflows().stream().anyMatch(each -> each.service().equals(publisher.name())))
                .map(QueueFlow::service)
                .distinct()
                .toList();
    }
}
