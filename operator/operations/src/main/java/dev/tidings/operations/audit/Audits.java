package dev.tidings.operations.audit;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.operations.services.ConsoleNotes;
import dev.tidings.operations.services.Services;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the audit for a console, and keeps its last result. Thread-safe. */
public final class Audits implements AutoCloseable {

    private static final Duration EVERY = Duration.ofMinutes(5);

    /** Audits of a large archive take a twentieth of the time. */
    private static final int RESTS_PER_AUDIT = 19;

    private static final Logger log = LoggerFactory.getLogger(Audits.class);

    /** The key of the note by which a console asks its replicas for an audit. */
    private static final String REQUEST = "audit";

    private final Services services;

    /** For each service, the last request that this console has followed. */
    private final Map<String, String> followed = new ConcurrentHashMap<>();

    private final BackgroundTask task;
    private final AtomicLong wanted = new AtomicLong();
    private volatile long answered;
    private volatile @Nullable AuditReport last;
    private boolean hasRested; // for the task only

    public Audits(Services services) {
        this.services = services;
        this.task =
                BackgroundTask.of("tidings-audit", Environment.system(), new FailurePauses(EVERY, EVERY), this::audit);
    }

    public Audits start() {
        task.start();
        return this;
    }

    /** Returns null before the first result, and then begins an audit. */
    public @Nullable AuditReport last() {
        var report = last;
        if (report == null && !isRunning()) again();
        return report;
    }

    /** Returns whether somebody waits for a new result. */
    public boolean isRunning() {
        return wanted.get() > answered;
    }

    /** Begins an audit here. The other consoles begin theirs when somebody next asks them for the result. */
    public void againEverywhere() {
        again();
        for (var service : services.all().values()) {
            var notes = new ConsoleNotes(service);
            try {
                if (!notes.areUsable()) continue;
                var request = UUID.randomUUID().toString();
                followed.put(service.name(), request);
                notes.write(REQUEST, request, Duration.ofHours(1));
                return;
            } catch (SQLException e) {
                log.debug("cannot ask other consoles for an audit: {}", e.toString());
            }
        }
    }

    /** Follows the other consoles' requests for an audit. */
    public void catchUp() {
        services.ask(service -> {
            var notes = new ConsoleNotes(service);
            var request = notes.areUsable() ? notes.read(REQUEST) : null;
            if (request != null && !request.value().equals(followed.put(service.name(), request.value()))) again();
            return true;
        });
    }

    private void again() {
        wanted.incrementAndGet();
        task.wake();
    }

    /** The first audit waits a minute, so that it does not compete with the start of an application. */
    private Duration audit() {
        long asked = wanted.get();
        boolean isDue = hasRested || asked > answered;
        hasRested = true;
        if (!isDue) return Duration.ofMinutes(1);
        long began = System.nanoTime();
        try {
            last = Audit.of(services.all(), List.of(), null);
        } catch (SQLException e) {
            last = AuditReport.without(List.of(services.outage("a database", e)));
        } finally {
            answered = asked;
        }
        return Collections.max(List.of(EVERY, Duration.ofNanos(RESTS_PER_AUDIT * (System.nanoTime() - began))));
    }

    @Override
    public void close() {
        task.stop();
        task.interrupt();
    }
}
