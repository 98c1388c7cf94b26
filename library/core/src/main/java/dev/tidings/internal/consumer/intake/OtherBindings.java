package dev.tidings.internal.consumer.intake;

import dev.tidings.internal.store.OrderRecords.Binding;
import dev.tidings.internal.store.OrderRecords.Start;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides which bindings of other versions still count for the order of a queue. Used by one thread at a time. */
final class OtherBindings {

    /** The only instance of a newer version may restart. An older version has gone for good. */
    private static final Duration GRACE_OF_NEWER = Duration.ofMinutes(2);

    private final Environment environment;

    /** When a running instance was last seen with each binding that has appeared after the start of this one. */
    private final Map<Binding, Long> newerSeenAt = new HashMap<>();

    private @Nullable Set<Binding> older;

    OtherBindings(Environment environment) {
        this.environment = environment;
    }

    /** @param stored the starts of the bindings that this instance lacks */
    Set<Binding> counting(List<Start> stored) {
        long now = environment.nanoTime();
        var all = stored.stream().map(Start::binding).collect(Collectors.toSet());
        if (older == null) older = new HashSet<>(all);
        older.retainAll(all);
        newerSeenAt.keySet().retainAll(all);
        var counting = new HashSet<Binding>();
        for (var each : stored) {
            var binding = each.binding();
            if (each.isUsed() && !older.contains(binding)) newerSeenAt.put(binding, now);
            var seenAt = newerSeenAt.get(binding);
            if (each.isUsed() || (seenAt != null && now - seenAt < GRACE_OF_NEWER.toNanos())) counting.add(binding);
        }
        return counting;
    }
}
