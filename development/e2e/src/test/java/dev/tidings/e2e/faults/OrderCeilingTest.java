package dev.tidings.e2e.faults;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.deadletter.ReplayPace;
import dev.tidings.e2e.faults.StepWorker.Habit;
import dev.tidings.e2e.faults.StepWorker.Kind;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the highest rate of a single subject. All its events wait beforehand, and the handler updates one row. For
 * comparison, the same process handles as many events of a thousand subjects. Use {@code -Dtidings.order.ceiling=20000}
 * for a long run.
 */
@Tag("rabbitmq")
@Timeout(1_800)
@Tag("release-large")
class OrderCeilingTest {

    private static final int EVENTS = Integer.getInteger("tidings.order.ceiling", 1_000);
    private static final int CROWD = 1_000;

    /** The parts alternate, because the machine also does other work. The first part is a warm-up. */
    private static final List<String> PARTS = List.of("warm", "crowd-1", "hot-1", "crowd-2", "hot-2");

    private static final String HELD = "held";

    @TempDir
    Path directory;

    @Test
    void one_subject_keeps_its_order_at_full_speed() throws Exception {
        try (var walkers = StepWorld.start(directory);
                var worker = walkers.worker("worker", 1, Habit.ORDERED)) {
            worker.start();
            walkers.awaitWorker();
            worker.terminate();
            var published = new LinkedHashMap<String, Long>();
            for (var part : PARTS) published.put(part, publish(walkers, part));
            worker.start();
            awaitCount(walkers, "select count(*) from step where walker <> 'probe'", (long) PARTS.size() * EVENTS);
            catchUp(walkers);

            assertThat(walkers.reordered()).as("reordered").isEmpty();
            assertThat(walkers.missing()).as("missing").isEmpty();
            tell(walkers, published);
        }
    }

    /**
     * Publishes all events in one transaction.
     *
     * @return events per second that the relay published
     */
    private static long publish(StepWorld walkers, String part) {
        walkers.stepAll(
                part.startsWith("hot")
                        ? Collections.nCopies(EVENTS, part)
                        : IntStream.range(0, EVENTS)
                                .mapToObj(step -> part + "-" + step % CROWD)
                                .toList());
        long committed = System.nanoTime();
        awaitCount(walkers, "select count(*) from tidings.outbox", 0);
        return EVENTS * 1_000_000_000L / (System.nanoTime() - committed);
    }

    /**
     * Measures how fast waiting events are handled after a replay: the first one is a dead letter until all others wait
     * behind it.
     */
    private static void catchUp(StepWorld walkers) throws Exception {
        walkers.step(HELD, number -> Kind.FAILS_UNTIL_HEALED);
        walkers.stepAll(Collections.nCopies(EVENTS - 1, HELD));
        awaitCount(walkers, "select count(*) from tidings.unhandled where state = 'BEHIND'", EVENTS - 1);
        awaitCount(walkers, "select count(*) from tidings.unhandled where state = 'DEAD'", 1);
        walkers.execute("insert into healed values ('" + HELD + "')");
        walkers.deadLetters().replay(ALL, ReplayPace.DEFAULT);
        awaitCount(walkers, "select count(*) from step where walker = '" + HELD + "'", EVENTS);
    }

    private static void awaitCount(StepWorld walkers, String sql, long count) {
        await().atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> walkers.count(sql) == count);
    }

    private static void tell(StepWorld walkers, Map<String, Long> published) throws SQLException {
        for (var part : PARTS)
            System.out.printf(
                    "order ceiling: %-7s %,6d events/s published, %,6d handled%n",
                    part, published.get(part), handled(walkers, part));
        System.out.printf("order ceiling: %-7s %,6d events/s handled from the store%n", HELD, handled(walkers, HELD));
        double crowd = handled(walkers, "crowd-1") + handled(walkers, "crowd-2");
        System.out.printf(
                "order ceiling: of what a thousand subjects do, one alone does %.0f %%, and while it catches up %.0f %%%n",
                100 * (handled(walkers, "hot-1") + handled(walkers, "hot-2")) / crowd,
                100 * 2 * handled(walkers, HELD) / crowd);
    }

    /** Returns the rate between the first and the last event, by the database's clock. */
    private static long handled(StepWorld walkers, String part) throws SQLException {
        return walkers.count("select ((count(*) - 1) / extract(epoch from max(at) - min(at)))::bigint"
                + " from step where walker like '" + part + "%'");
    }
}
