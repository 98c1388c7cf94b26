package dev.tidings.internal.assembly;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toCollection;

import dev.tidings.internal.description.ServiceDescription;
import dev.tidings.internal.store.ServiceRecords.Binding;
import dev.tidings.internal.store.ServiceRecords.Queue;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs in a few lines what an instance has found, so that a person sees what is missing. */
final class StartSummary {

    private static final Logger log = LoggerFactory.getLogger("dev.tidings.Tidings");
    private static final int MOST = 10;

    private StartSummary() {}

    static void log(URI source, String transport, boolean hasStore, ServiceDescription description) {
        var queues =
                description.queues().stream().sorted(comparing(Queue::name)).toList();
        log.info("started {}, transport={} subscriptions={}", source, transport, queues.size());
        if (!hasStore) log.info("there is no store, so events leave before the commit, and can take effect twice");
        for (int i = 0; i < queues.size(); i++) {
            var queue = queues.get(i);
            var types = queue.bindings().stream().map(StartSummary::nameOf).collect(toCollection(TreeSet::new));
            if (i < MOST) log.info("subscribed {} to {}", queue.name(), some(types));
            else log.debug("subscribed {} to {}", queue.name(), some(types));
        }
        if (queues.size() > MOST) log.info("{} further subscriptions are logged at DEBUG", queues.size() - MOST);
        var unhandled = new TreeSet<>(description.declaredTypes());
        for (var queue : queues) queue.bindings().forEach(binding -> unhandled.remove(binding.type()));
        if (!unhandled.isEmpty()) log.info("types without a handler here: {}", some(unhandled));
    }

    private static String nameOf(Binding binding) {
        return binding.type().isEmpty() ? binding.routingKey() + " on " + binding.exchange() : binding.type();
    }

    private static String some(Collection<String> names) {
        if (names.isEmpty()) return "its own messages";
        return String.join(", ", List.copyOf(names).subList(0, Math.min(MOST, names.size())))
                + (names.size() > MOST ? " and " + (names.size() - MOST) + " more" : "");
    }
}
