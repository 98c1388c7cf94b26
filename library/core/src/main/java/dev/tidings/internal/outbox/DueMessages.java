package dev.tidings.internal.outbox;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.background.IdlePoll;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.Schedule;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;

/** Moves scheduled messages to the outbox when they are due. Thread-safe. */
final class DueMessages {

    private static final int BATCH = 500;

    /** Another instance may schedule an earlier message. */
    private static final Duration LONGEST_SLEEP = Duration.ofSeconds(1);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
    private static final Duration SHORTEST_SLEEP = Duration.ofMillis(2);

    private final Schedule schedule;
    private final Runnable moved;
    private final BackgroundTask task;
    private final IdlePoll poll;

    /** @param moved called when there are new messages in the outbox */
    DueMessages(Schedule schedule, Runnable moved, Environment environment) {
        this.schedule = schedule;
        this.moved = moved;
        this.task = BackgroundTask.of(
                "tidings-schedule", environment, new FailurePauses(LONGEST_SLEEP, LONGEST_PAUSE), this::move);
        this.poll = new IdlePoll(task::wake, environment);
    }

    void found(DueWork.Found work) {
        poll.found(work.schedule());
    }

    void start() {
        task.start();
    }

    void close() {
        task.stop();
    }

    private Duration move() throws SQLException {
        if (poll.skip()) return LONGEST_SLEEP;
        var moving = schedule.move(BATCH);
        if (moving.count() > 0) moved.run();
        return untilNext(moving);
    }

    private static Duration untilNext(Schedule.Moved moving) {
        var next = moving.untilNext();
        if (next == null || next.compareTo(LONGEST_SLEEP) > 0) return LONGEST_SLEEP;
        if (next.isZero() && moving.count() == 0) return Duration.ofMillis(200); // another instance moves them
        return next.compareTo(SHORTEST_SLEEP) > 0 ? next : SHORTEST_SLEEP;
    }
}
