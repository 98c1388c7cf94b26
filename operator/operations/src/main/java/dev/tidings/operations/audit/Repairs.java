package dev.tidings.operations.audit;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.text.LogText;
import dev.tidings.operations.services.Services;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Locale;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The one repair that a console plans or runs in the background. It ends with the console. Thread-safe. */
public final class Repairs implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Repairs.class);

    private final Services services;
    private final Runnable afterChange;
    private volatile @Nullable Status status;
    private volatile boolean isStopping;
    private @Nullable Thread thread; // guarded by this

    public enum Phase {
        PLANNING,
        PLANNED,
        RUNNING,
        DONE,
        STOPPED;

        public boolean isActive() {
            return this == PLANNING || this == RUNNING;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public record Request(
            String service, String queue, @Nullable Instant since) {}

    /**
     * @param began tells the repairs of several consoles apart, and orders them
     * @param why the reason of a stop; else empty
     */
    public record Status(
            Request request,
            Instant began,
            Phase phase,
            @Nullable RepairPlan plan,
            long stored,
            String why) {

        public ObjectNode json() {
            var json = plan != null
                    ? plan.json()
                    : JsonNodeFactory.instance
                            .objectNode()
                            .put("service", request.service())
                            .put("queue", request.queue());
            return json.put("state", phase.word()).put("stored", stored).put("why", why);
        }
    }

    private record Consent(String who, String why) {}

    public Repairs(Services services, Runnable afterChange) {
        this.services = services;
        this.afterChange = afterChange;
    }

    /** Returns null before the first repair. */
    public @Nullable Status status() {
        return status;
    }

    /** @throws RepairRefusal while another repair is planned or runs */
    public void plan(Request request, Instant began) {
        begin(request, began, null);
    }

    /** Plans again, because the queue may have moved on, and carries the plan out. */
    public void start(Request request, Instant began, String who, String why) {
        begin(request, began, new Consent(who, why));
    }

    private synchronized void begin(Request request, Instant began, @Nullable Consent consent) {
        var other = status;
        if (other != null && other.phase().isActive()) throw busyWith(other);
        status = new Status(request, began, Phase.PLANNING, null, 0, "");
        isStopping = false;
        thread = Thread.ofPlatform().daemon().name("tidings-repair").start(() -> {
            var end = run(request, began, consent);
            if (consent != null) afterChange.run();
            status = end;
        });
    }

    static RepairRefusal busyWith(Status other) {
        return new RepairRefusal("The console is busy with the repair of "
                + other.request().queue() + ". Wait for its end, or stop it.");
    }

    private Status run(Request request, Instant began, @Nullable Consent consent) {
        try {
            var repair = Repair.of(services.all(), request.service(), request.queue(), request.since());
            var plan = repair.plan();
            if (consent == null) return new Status(request, began, Phase.PLANNED, plan, 0, "");
            LongConsumer progress = count -> {
                status = new Status(request, began, Phase.RUNNING, plan, count, "");
                if (isStopping) throw new RepairRefusal("stopped");
            };
            progress.accept(0);
            return new Status(request, began, Phase.DONE, plan, repair.run(consent.who(), consent.why(), progress), "");
        } catch (SQLException e) {
            var outage = services.outage("", e);
            return stopped(outage.reason() + ". " + outage.remedy());
        } catch (RepairRefusal | InterruptedException e) {
            return stopped(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            log.warn("a repair failed, queue={}", LogText.of(request.queue()), e);
            return stopped("The repair has failed. The console's log has the cause.");
        }
    }

    private Status stopped(String why) {
        var last = requireNonNull(status);
        return new Status(
                last.request(),
                last.began(),
                Phase.STOPPED,
                last.plan(),
                last.stored(),
                isStopping ? "A person has stopped it. Repair again for the rest." : why);
    }

    /** Stops after the current transaction. The stored messages stay. */
    public synchronized void stop() {
        isStopping = true;
        if (thread != null) thread.interrupt();
    }

    @Override
    public void close() {
        stop();
    }
}
