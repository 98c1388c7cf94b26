package dev.tidings.operations.audit;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.operations.audit.Repairs.Request;
import dev.tidings.operations.audit.Repairs.Status;
import dev.tidings.operations.services.ConsoleNotes;
import dev.tidings.operations.services.OutageException;
import dev.tidings.operations.services.Services;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit and the repair as all consoles on the same databases see them. Each request may reach another replica, so
 * the console that runs a repair notes its state in the repaired service's tables. Thread-safe.
 */
public final class Replicas implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Replicas.class);

    private static final String AUDIT = "audit";
    private static final String REPAIR = "repair";
    private static final Duration LIFE = Duration.ofHours(1);
    private static final Duration BETWEEN_NOTES = Duration.ofMillis(500);

    private final Services services;
    private final Audits audits;
    private final Repairs repairs;
    private final BackgroundTask task;

    /** For each service, the last request for an audit that this console has followed. */
    private final Map<String, String> followed = new ConcurrentHashMap<>();

    private @Nullable Status noted; // guarded by this

    public Replicas(Services services, Audits audits) {
        this.services = services;
        this.audits = audits;
        this.repairs = new Repairs(services, this::auditAgain);
        var pauses = new FailurePauses(BETWEEN_NOTES, Duration.ofSeconds(10));
        this.task = BackgroundTask.of("tidings-replicas", Environment.system(), pauses, this::share);
    }

    public Replicas start() {
        task.start();
        return this;
    }

    /** Begins an audit here. The other consoles begin theirs when somebody next asks them for the result. */
    public void auditAgain() {
        audits.again();
        for (var service : services.all().values()) {
            var notes = new ConsoleNotes(service);
            try {
                if (!notes.areUsable()) continue;
                var request = UUID.randomUUID().toString();
                followed.put(service.name(), request);
                notes.write(AUDIT, request, LIFE);
                return;
            } catch (SQLException e) {
                log.debug("cannot ask other consoles for an audit: {}", e.toString());
            }
        }
    }

    /** Follows the other consoles' requests for an audit, and returns the latest repair of any console, or null. */
    public @Nullable Status catchUp() {
        var others = services.ask(service -> {
            var notes = new ConsoleNotes(service);
            if (!notes.areUsable()) return Optional.<Status>empty();
            var request = notes.read(AUDIT);
            if (request != null && !request.value().equals(followed.put(service.name(), request.value())))
                audits.again();
            return RepairNote.read(service.name(), notes.read(REPAIR));
        });
        var latest = repairs.status();
        if (latest != null && latest.phase().isActive()) return latest;
        for (var other : others.values().stream().flatMap(Optional::stream).toList())
            if (latest == null || other.began().isAfter(latest.began())) latest = other;
        return latest;
    }

    /** @throws RepairRefusal while another repair is planned or runs */
    public void plan(Request request) {
        repairs.plan(request, nextBegin());
        announce();
    }

    /** @throws RepairRefusal while another repair is planned or runs */
    public void repair(Request request, String who, String why) {
        repairs.start(request, nextBegin(), who, why);
        announce();
    }

    /** Stops the repair, also if another console runs it. */
    public void stop() throws SQLException {
        repairs.stop();
        var latest = catchUp();
        if (latest == null || !latest.phase().isActive() || isOwn(latest)) return;
        var notes = notesOf(latest);
        if (notes != null) notes.write(stopOf(latest), "", LIFE);
    }

    /** Returns a time after that of each known repair, whatever the clocks of the consoles say. */
    private Instant nextBegin() {
        var latest = catchUp();
        var now = Instant.now();
        if (latest == null) return now;
        if (latest.phase().isActive()) throw Repairs.busyWith(latest);
        return now.isAfter(latest.began()) ? now : latest.began().plusMillis(1);
    }

    /** The next request may reach another console at once. */
    private void announce() {
        share();
        task.wake();
    }

    private synchronized Duration share() {
        var own = repairs.status();
        if (own == null || (!own.phase().isActive() && own.equals(noted))) return LIFE;
        try {
            var notes = notesOf(own);
            if (notes != null) notes.write(REPAIR, RepairNote.text(own), LIFE);
            if (notes != null && own.phase().isActive() && notes.remove(stopOf(own))) repairs.stop();
            noted = own;
        } catch (SQLException | OutageException e) {
            log.debug("cannot note the state of a repair: {}", e.toString());
        }
        return BETWEEN_NOTES;
    }

    private boolean isOwn(Status status) {
        var own = repairs.status();
        return own != null && own.began().equals(status.began());
    }

    private @Nullable ConsoleNotes notesOf(Status status) throws SQLException {
        var notes = services.named(status.request().service()).map(ConsoleNotes::new);
        return notes.isPresent() && notes.get().areUsable() ? notes.get() : null;
    }

    private static String stopOf(Status status) {
        return "stop " + status.began();
    }

    @Override
    public void close() {
        repairs.close();
        task.stop();
        task.interrupt();
    }
}
