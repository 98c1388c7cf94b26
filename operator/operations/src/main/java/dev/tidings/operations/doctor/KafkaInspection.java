package dev.tidings.operations.doctor;

import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.flow.Depth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The inspection of Kafka. Its clients last from one reading to the next. */
public final class KafkaInspection implements BrokerInspection {
    private static final String DEAD_LETTERS = ".dlq";

    private final KafkaAccess access;
    private final boolean showsAll;
    private final AtomicReference<@Nullable KafkaOperations> kept = new AtomicReference<>();
    private volatile boolean isClosed;

    private KafkaInspection(KafkaAccess access, boolean showsAll) {
        this.access = access;
        this.showsAll = showsAll;
    }

    /** @param showsAll whether it also reports the queues and topics of services that it does not know */
    public static BrokerInspection of(KafkaAccess access, boolean showsAll) {
        return new KafkaInspection(access, showsAll);
    }

    @Override
    public boolean isKnown() {
        return true;
    }

    @Override
    public String address() {
        return access.address();
    }

    @Override
    public boolean hasPolicies() {
        return false;
    }

    @Override
    public Report read(List<WatchedQueue> queues) throws UnreachableException {
        var watched = new LinkedHashMap<String, WatchedQueue>();
        for (var queue : queues) watched.putIfAbsent(queue.name(), queue);
        try {
            var operations = Objects.requireNonNullElseGet(kept.get(), access::open);
            kept.set(operations);
            return report(showsAll ? operations.readAll() : operations.read(watched.keySet()), watched);
        } catch (KafkaOperations.Failure e) {
            disconnect();
            throw access.explain(e);
        } finally {
            if (isClosed) disconnect();
        }
    }

    private static Report report(KafkaOperations.State state, Map<String, WatchedQueue> watched) {
        var depths = new HashMap<String, Depth>();
        var findings = new ArrayList<Finding>();
        for (var trouble : state.troubles()) findings.add(KafkaFindings.of(trouble, ownerOf(trouble.name(), watched)));
        state.queues().forEach((name, queue) -> {
            var owner = ownerOf(name, watched);
            var found = new KafkaFindings(queue, owner);
            boolean isDead = name.endsWith(DEAD_LETTERS);
            if (!isDead)
                depths.put(
                        name,
                        new Depth(true, queue.depth().waiting(), queue.depth().consumers(), queue.age()));
            for (var each : isDead ? found.ofDeadLetters() : found.ofGroup(state))
                findings.add(each.in(owner.service()));
        });
        state.unchecked()
                .forEach((name, why) ->
                        findings.add(KafkaFindings.unchecked(name, why, watched.isEmpty() || watched.containsKey(name))
                                .in(ownerOf(name, watched).service())));
        watched.forEach((name, queue) -> {
            if (state.queues().containsKey(name) || state.unchecked().containsKey(name)) return;
            depths.put(name, Depth.MISSING);
            findings.add(queue.missing().in(queue.service()));
        });
        return new Report(Map.copyOf(depths), List.copyOf(findings));
    }

    private static WatchedQueue ownerOf(String queue, Map<String, WatchedQueue> watched) {
        var name = queue.endsWith(DEAD_LETTERS) ? queue.substring(0, queue.length() - DEAD_LETTERS.length()) : queue;
        return watched.getOrDefault(name, new WatchedQueue(name, false));
    }

    private void disconnect() {
        var operations = kept.getAndSet(null);
        if (operations != null) operations.close();
    }

    @Override
    public void close() {
        isClosed = true;
        disconnect();
    }
}
