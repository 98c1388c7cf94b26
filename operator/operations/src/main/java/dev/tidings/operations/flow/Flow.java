package dev.tidings.operations.flow;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.flow.QueueFlow.Inflow;
import dev.tidings.operations.flow.ServiceFlow.Publication;
import dev.tidings.operations.flow.ServiceFlow.Queue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** All services and their queues, connected by the types that they publish and read. Immutable. */
public final class Flow {

    private static final String ABOUT_QUEUE = "queue ";

    private final List<ServiceFlow> services;
    private final Map<String, List<QueueFlow>> queues = new HashMap<>();
    private final SortedMap<String, Depth> others = new TreeMap<>();

    private record Published(String service, Publication publication) {}

    /**
     * @param depths by queue; without the queues that the broker has not told of
     * @param findings worst first, without notes
     */
    public Flow(List<ServiceFlow> services, Map<String, Depth> depths, List<Finding> findings) {
        this.services = services.stream().sorted(comparing(ServiceFlow::name)).toList();
        var published = this.services.stream()
                .flatMap(service -> service.publications().stream().map(each -> new Published(service.name(), each)))
                .toList();
        var byType =
                published.stream().collect(groupingBy(each -> each.publication().type()));
        var byQueue = findings.stream().collect(groupingBy(Flow::queueOf));
        for (var service : services) {
            var own = new ArrayList<QueueFlow>();
            for (var queue : service.queues()) {
                var about = byQueue.getOrDefault(queue.name(), List.of()).stream()
                        .filter(each ->
                                each.service().isEmpty() || each.service().equals(service.name()))
                        .toList();
                own.add(new QueueFlow(
                        service.name(), queue, depths.get(queue.name()), inflows(queue, published, byType), about));
            }
            queues.put(service.name(), List.copyOf(own));
        }
        others.putAll(depths);
        others.values().removeIf(depth -> !depth.exists());
        for (var service : services) for (var queue : service.queues()) others.remove(queue.name());
    }

    /** A saga or a type may have the name of a queue, so the subject alone does not decide. */
    private static String queueOf(Finding finding) {
        var about = finding.about();
        if (about.startsWith(ABOUT_QUEUE))
            return finding.subject().isEmpty() ? about.substring(ABOUT_QUEUE.length()) : finding.subject();
        return finding.kind() == TroubleKind.HANDLERS_STUCK ? finding.subject() : "";
    }

    private static List<Inflow> inflows(Queue queue, List<Published> all, Map<String, List<Published>> byType) {
        var inflows = new ArrayList<Inflow>();
        for (var binding : queue.bindings())
            for (var each : binding.isPattern() ? all : byType.getOrDefault(binding.type(), List.of()))
                if (binding.gets(each.publication()))
                    inflows.add(new Inflow(each.service(), each.publication(), binding));
        return List.copyOf(inflows);
    }

    /** Returns the services by name. */
    public List<ServiceFlow> services() {
        return services;
    }

    /** Returns the queues by service and name. */
    public List<QueueFlow> queues() {
        return services.stream().flatMap(each -> queuesOf(each.name()).stream()).toList();
    }

    /** Returns the broker's queues that none of the services knows, by name. */
    public SortedMap<String, Depth> otherQueues() {
        return Collections.unmodifiableSortedMap(others);
    }

    public List<QueueFlow> queuesOf(String service) {
        return queues.getOrDefault(service, List.of());
    }

    public Optional<QueueFlow> queue(String service, String name) {
        return queuesOf(service).stream()
                .filter(each -> each.name().equals(name))
                .findAny();
    }

    /** Returns the messages in the lasting queues of a service. */
    public Waiting waitingFor(String service) {
        return Waiting.sum(queuesOf(service).stream()
                .filter(each -> !each.queue().isBroadcast() && each.state() != QueueFlow.State.MISSING)
                .map(QueueFlow::waiting));
    }
}
