package dev.tidings.kafka.internal.registry;

import dev.tidings.TidingsException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.kafka.internal.client.Calls;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The entries in a service's database. One thread makes all calls, so that a silent database holds nobody for long. */
public final class RegistryTable implements RegistryPlace {

    private final BrokerNotes notes;
    private final ExecutorService thread;
    private final Map<String, Optional<String>> unwritten = new ConcurrentHashMap<>();
    private volatile NavigableMap<String, String> entries = new TreeMap<>();

    public static final class Unavailable extends RetriableException {
        private static final long serialVersionUID = 1;

        Unavailable(Exception cause) {
            super(
                    "the database, which keeps the bindings, does not answer",
                    cause instanceof UnavailableException ? cause : null);
        }
    }

    public static final class Refused extends KafkaException {
        private static final long serialVersionUID = 1;

        Refused(TidingsException cause) {
            super("the database refuses the table service_broker_note", cause);
        }
    }

    private record InMemory(Map<String, String> read) implements BrokerNotes {

        @Override
        public void write(Map<String, String> changed, Set<String> removed) {
            read.keySet().removeAll(removed);
            read.putAll(changed);
        }
    }

    public RegistryTable(BrokerNotes notes) {
        this.notes = notes;
        // The thread ends by itself when it is idle.
        this.thread = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofVirtual().name("tidings-kafka-notes").factory());
    }

    public static RegistryTable inMemory(Map<String, String> entries) {
        return new RegistryTable(new InMemory(new HashMap<>(entries)));
    }

    @Override
    public NavigableMap<String, String> entries() {
        return entries;
    }

    @Override
    public void refresh() {
        write(Map.of(), Set.of());
    }

    @Override
    public void write(Map<String, String> changed, Set<String> removed) {
        var call = thread.submit(() -> exchange(changed, removed));
        try {
            Calls.answer(call);
        } catch (TimeoutException e) {
            throw new Unavailable(e);
        } finally {
            call.cancel(false);
        }
    }

    private void exchange(Map<String, String> changed, Set<String> removed) {
        try {
            writeUnwritten();
            if (!changed.isEmpty() || !removed.isEmpty()) notes.write(changed, removed);
            entries = new TreeMap<>(notes.read());
        } catch (UnavailableException e) {
            throw new Unavailable(e);
        } catch (TidingsException e) {
            throw new Refused(e);
        }
    }

    private void writeUnwritten() {
        var all = new HashMap<>(unwritten);
        if (all.isEmpty()) return;
        var changed = new HashMap<String, String>();
        var removed = new HashSet<String>();
        all.forEach((key, value) -> value.ifPresentOrElse(text -> changed.put(key, text), () -> removed.add(key)));
        notes.write(changed, removed);
        all.forEach(unwritten::remove);
    }

    /** The next refresh writes it. */
    @Override
    public void writeLater(String key, @Nullable String value) {
        unwritten.put(key, Optional.ofNullable(value));
    }
}
