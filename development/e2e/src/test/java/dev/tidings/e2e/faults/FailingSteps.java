package dev.tidings.e2e.faults;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.awaitility.Awaitility.await;

import dev.tidings.deadletter.ReplayPace;
import dev.tidings.e2e.faults.StepWorker.Kind;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Walkers who break a leg at one step, and their treatment. The even ones are healed and their step is replayed; the
 * steps of the odd ones are discarded. Of all other steps, one in a hundred fails once.
 */
final class FailingSteps {

    private static final int FAILS_ONCE_OF = 100;

    private final StepWorld walkers;
    private final int count;
    private final int brokenStep;

    /** @param brokenStep number of the step at which the first {@code count} walkers break a leg */
    FailingSteps(StepWorld walkers, int count, int brokenStep) {
        this.walkers = walkers;
        this.count = count;
        this.brokenStep = brokenStep;
    }

    Kind kind(String walker, int number) {
        if (number == brokenStep && isBroken(walker)) return Kind.FAILS_UNTIL_HEALED;
        return Math.floorMod(walker.hashCode() * 31 + number, FAILS_ONCE_OF) == 0 ? Kind.FAILS_ONCE : Kind.EASY;
    }

    private boolean isBroken(String walker) {
        return !walker.equals(Traffic.HOT) && Integer.parseInt(walker.substring(1)) < count;
    }

    private static boolean isMended(int walker) {
        return walker % 2 == 0;
    }

    /** Returns the discarded steps, as walker and number. */
    List<String> givenUp() {
        return IntStream.range(0, count)
                .filter(walker -> !isMended(walker))
                .mapToObj(walker -> "w" + walker + " " + brokenStep)
                .toList();
    }

    /** Waits until the steps of all injured walkers are dead letters. */
    void awaitDead() {
        await().atMost(Duration.ofMinutes(10)).until(() -> dead() == count);
    }

    long dead() throws SQLException {
        return walkers.count("select count(*) from tidings.unhandled where state = 'DEAD'");
    }

    /** Replays all dead letters before the cause is repaired, so that they fail again. */
    void replayInVain() throws SQLException, InterruptedException {
        walkers.deadLetters().replay(ALL, ReplayPace.DEFAULT);
        await().atMost(Duration.ofMinutes(5))
                .until(() ->
                        walkers.count("select count(*) from tidings.unhandled where state = 'DEAD' and replays = 1")
                                == count);
    }

    void help(int walker) throws SQLException, InterruptedException {
        var its = ALL.subject("w" + walker);
        if (isMended(walker)) {
            walkers.execute("insert into healed values ('w" + walker + "')");
            walkers.deadLetters().replay(its, ReplayPace.DEFAULT);
        } else {
            walkers.deadLetters().discard(its, "its leg is broken");
        }
    }
}
