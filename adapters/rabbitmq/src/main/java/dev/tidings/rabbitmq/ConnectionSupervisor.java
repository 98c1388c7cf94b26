package dev.tidings.rabbitmq;

import com.rabbitmq.client.BlockedListener;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.spi.Environment;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background task that keeps one connection open, with the channels and the topology that are wanted on it.
 *
 * <p>Each pass compares what is wanted with what is there, and mends the difference. Then the supervisor sleeps until a
 * {@linkplain #nudge() nudge}: a new consumer, a closed channel or a lost connection. So the first start, a new
 * consumer and a recovery are the same code.
 */
final class ConnectionSupervisor implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ConnectionSupervisor.class);
    private static final Duration FIRST_WAIT = Duration.ofMillis(100);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);
    private static final Duration LASTING = Duration.ofSeconds(5);

    /** The limits for a close. Both connections and the open confirms together have ten seconds. */
    private static final Duration ABORT = Duration.ofSeconds(2);

    private static final Duration CLOSE = Duration.ofMillis(2_500);
    private static final Duration CUT = Duration.ofMillis(500);

    private final String purpose;
    private final Connector connector;
    private final Wanted wanted;
    private final Conditions conditions;
    private final Environment environment;
    private final BackgroundTask task;
    private volatile BrokerStatus status = new BrokerStatus.Stopped();
    private volatile @Nullable String blocked; // why the broker takes no messages
    private volatile boolean ended;
    private volatile @Nullable Connection connection; // only the supervisor's thread writes it

    ConnectionSupervisor(
            String purpose, Connector connector, Wanted wanted, Conditions conditions, Environment environment) {
        this.conditions = conditions;
        this.environment = environment;
        this.purpose = purpose;
        this.connector = connector;
        this.wanted = wanted;
        this.task = BackgroundTask.onOwnThread(
                "tidings-" + purpose, environment, new FailurePauses(FIRST_WAIT, LONGEST_WAIT), new Mending());
    }

    /** The channels and the topology that belong on the connection. The supervisor's thread calls all methods. */
    interface Wanted {
        /** Opens and declares missing parts. Throws to be called again after a pause. */
        void mend(Connection connection) throws IOException, TimeoutException;

        /** The last connection is lost, with everything on it. */
        void lost();

        /** @return nanoseconds until the next attempt for a refused part */
        long untilRetry(long now);

        /** A pass has succeeded, and the status says so. */
        default void mended() {}

        /** The broker answers, but refuses the login. */
        default void refused(BrokerCondition condition) {}

        /** The connection will close after this call. The call must be short. */
        default void leave() {}
    }

    synchronized void start() {
        if (status instanceof BrokerStatus.Stopped && !task.isStopping())
            status = new BrokerStatus.Disconnected("connecting to " + connector.host());
        task.start();
    }

    /** Returns Connected only after everything wanted is there. */
    BrokerStatus status() {
        var why = blocked;
        var now = status;
        return why != null && now instanceof BrokerStatus.Connected ? new BrokerStatus.Blocked(why) : now;
    }

    /** Returns the connection, which may be closed; null if there is none. */
    @Nullable
    Connection connection() {
        return connection;
    }

    /** Asks for a pass. */
    void nudge() {
        task.wake();
    }

    /**
     * Asks for a pass after the end of a channel or of the connection. The pass pauses first if that was short-lived.
     */
    void ended() {
        ended = true;
        task.wake();
    }

    @Override
    public void close() {
        task.stop();
        try {
            if (!task.awaitEnd(CLOSE)) {
                connector.cut();
                if (!task.awaitEnd(CUT)) log.warn("{}: connection did not close in time", purpose);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        status = new BrokerStatus.Stopped();
    }

    private final class Mending implements BackgroundTask.Pass {

        private final FailurePauses setbacks = new FailurePauses(FIRST_WAIT, LONGEST_WAIT);
        private int failures;
        private boolean isRepair = true; // after a start, a failure or an end
        private long repairedAt;

        @Override
        @SuppressWarnings("CatchingUnchecked") // even a lack of memory leads to another attempt
        public Duration run() throws InterruptedException {
            if (ended && !isRepair) afterEnd();
            ended = false; // a failed pass closes whatever it has opened
            try {
                var mended = connected();
                wanted.mend(mended);
                if (mended.isOpen()) status = new BrokerStatus.Connected(describe(mended));
                wanted.mended();
                if (isRepair) repairedAt = environment.nanoTime();
                isRepair = false;
                return Duration.ofNanos(wanted.untilRetry(environment.nanoTime()));
            } catch (Throwable e) {
                failures++;
                isRepair = true;
                FaultLog.tell(() -> tell(e));
                task.pause(setbacks.pause());
                return Duration.ZERO;
            }
        }

        /** Pauses, so that a channel that closes again and again does not keep the supervisor busy. */
        private void afterEnd() throws InterruptedException {
            isRepair = true;
            if (environment.nanoTime() - repairedAt > LASTING.toNanos()) {
                failures = 0;
                setbacks.over();
            } else {
                failures++;
                task.pause(setbacks.pause());
            }
        }

        private Connection connected() throws IOException, TimeoutException {
            var last = connection;
            if (last != null && last.isOpen()) return last;
            if (last != null) {
                connection = null;
                wanted.lost();
            }
            var opened = connector.connect(task::isStopping);
            connection = opened;
            conditions.resolve(about());
            blocked = null;
            opened.addShutdownListener(ConnectionSupervisor.this::shutDown);
            opened.addBlockedListener(new Alarm());
            log.info("{}: connected to {}", purpose, describe(opened));
            return opened;
        }

        private void tell(Throwable failure) {
            if (task.isStopping()) return;
            status = new BrokerStatus.Disconnected(Reason.of(failure));
            var refusal = connection == null ? Refusal.ofConnection(about(), failure) : null;
            if (refusal != null) {
                conditions.report(refusal); // at ERROR, once
                wanted.refused(refusal);
                if (failures % 10 == 0) log.error("{}, attempt {}", refusal, failures);
            } else if (failures == 1 || failures % 10 == 0)
                log.warn("{}: {} at {}, attempt {}", purpose, Reason.of(failure), connector.host(), failures);
            else log.debug("{}: {} at {}, attempt {}", purpose, Reason.of(failure), connector.host(), failures);
        }

        @Override
        public void end(boolean interrupted) {
            var last = connection;
            if (last == null) return;
            wanted.leave();
            last.abort((int) ABORT.toMillis());
            wanted.lost();
        }
    }

    private void shutDown(ShutdownSignalException signal) {
        if (task.isStopping()) return;
        FaultLog.tell(() -> {
            status = new BrokerStatus.Disconnected(Reason.of(signal));
            log.warn("{}: connection to {} lost: {}", purpose, connector.host(), Reason.of(signal));
        });
        ended();
    }

    private String about() {
        return purpose + " connection to " + connector;
    }

    private String describe(Connection opened) {
        var properties = opened.getServerProperties();
        return properties.getOrDefault("product", "AMQP broker") + " " + properties.getOrDefault("version", "?")
                + " at " + connector.host();
    }

    /** The broker's alarm: it accepts no messages while it is low on memory or disk. */
    private final class Alarm implements BlockedListener {

        @Override
        public void handleBlocked(String reason) {
            log.warn("{}: the broker blocks publishers: {}", purpose, reason);
            blocked = "the broker blocks publishers: " + reason;
        }

        @Override
        public void handleUnblocked() {
            log.info("{}: the broker accepts messages again", purpose);
            blocked = null;
        }
    }
}
