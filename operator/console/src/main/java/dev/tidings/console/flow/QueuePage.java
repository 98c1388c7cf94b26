package dev.tidings.console.flow;

import dev.tidings.console.trends.TrendsPage;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.flow.QueueFlow;
import dev.tidings.operations.flow.QueueFlow.Inflow;
import dev.tidings.operations.flow.ServiceFlow.Binding;
import dev.tidings.operations.sample.Sample;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model of a queue's page.
 *
 * @param queue null while its database gives no answer
 * @param trends null without a queue
 */
public record QueuePage(
        Sample sample,
        String service,
        String name,
        @Nullable QueueFlow queue,
        @Nullable TrendsPage trends) {

    /** Leaves the pause out, because the page shows it apart. */
    public List<Finding> findings() {
        if (queue == null) return List.of();
        return queue.findings().stream()
                .filter(each -> each.kind() != TroubleKind.QUEUE_PAUSED)
                .toList();
    }

    /** Returns whether it has records to retire, and no known consumer. */
    public boolean mayBeGone() {
        if (queue == null || queue.queue().bindings().isEmpty() || queue.queue().pause() != null) return false;
        var consumers = queue.consumers();
        return consumers == null || consumers == 0;
    }

    public List<String> publishersOf(Binding binding) {
        if (queue == null) return List.of();
        return queue.inflows().stream()
                .filter(each -> each.binding().equals(binding))
                .map(Inflow::service)
                .distinct()
                .toList();
    }
}
