package dev.tidings.simulation;

import dev.tidings.testkit.internal.simulation.SimulatedBroker.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The sagas of one {@link WaitSchedule}, and the times at which something happens to them.
 *
 * @param crash when an instance dies
 * @param mishap chance of a death, a lost answer and a pause at each port call
 */
record WaitPlan(Shape shape, Pace pace, List<Story> stories, int instances, Duration crash, double mishap) {

    enum Move {
        START,
        EVENT,
        DUPLICATE,
        TIMEOUT,
        CANCELLATION,
        CRASH
    }

    /** The surroundings of the wait in the saga's definition. */
    enum Shape {
        PLAIN,
        PARALLEL,
        WHEN,
        SLEEP,
        DEADLINE
    }

    enum Pace {
        /** Each move has had its effect before the next one, even a timeout that is deferred for 30 s. */
        SPACED(60_000),
        /** Moves overlap, and commits take time. */
        RACING(200);

        private final long slotMillis;

        Pace(long slotMillis) {
            this.slotMillis = slotMillis;
        }

        Duration time(int slot, RandomGenerator random) {
            return Duration.ofMillis(slot * slotMillis + (this == SPACED ? 0 : random.nextLong(slotMillis)));
        }

        /** Ends between two spaced moves, like the deadline. */
        Duration sleep() {
            return Duration.ofMillis(slotMillis * 4 / 3);
        }

        Duration deadline() {
            return Duration.ofMillis(slotMillis * 11 / 4);
        }
    }

    /**
     * The moves of one saga.
     *
     * @param times the timeout and the cancellation may be missing
     * @param approves whether the first event lets the saga go on
     * @param repeats whether the second event has the id of the first. Otherwise it is the opposite decision
     * @param lenient whether the timeout lets the saga go on
     * @param skips whether a condition skips the wait
     */
    record Story(
            String key, Map<Move, Duration> times, boolean approves, boolean repeats, boolean lenient, boolean skips) {

        @Nullable
        Duration time(Move move) {
            return times.get(move);
        }

        List<Map.Entry<Move, Duration>> inOrder() {
            return times.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .toList();
        }
    }

    /** @param orders one for each saga. The first order gives the time of the crash, which hits all sagas */
    static WaitPlan of(Shape shape, Pace pace, List<List<Move>> orders, double mishap, RandomGenerator random) {
        var stories = new ArrayList<Story>();
        for (var order : orders) {
            var times = new EnumMap<Move, Duration>(Move.class);
            for (var move : order) if (move != Move.CRASH) times.put(move, pace.time(order.indexOf(move), random));
            boolean skips = shape == Shape.WHEN && random.nextInt(4) == 0;
            stories.add(new Story(
                    "o" + stories.size(),
                    times,
                    random.nextBoolean(),
                    random.nextBoolean(),
                    random.nextBoolean(),
                    skips));
        }
        var crash = pace.time(orders.getFirst().indexOf(Move.CRASH), random);
        return new WaitPlan(shape, pace, stories, random.nextInt(1, 3), crash, mishap);
    }

    /** Draws a small plan. Some sagas get no timeout and no cancellation, because these would hide a missed event. */
    static WaitPlan drawn(RandomGenerator random) {
        var orders = new ArrayList<List<Move>>();
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            var order = new ArrayList<>(List.of(Move.values()));
            Collections.shuffle(order, random);
            if (random.nextBoolean()) order.remove(Move.TIMEOUT);
            if (random.nextBoolean()) order.remove(Move.CANCELLATION);
            orders.add(order);
        }
        var shape = Shape.values()[random.nextInt(Shape.values().length)];
        if (random.nextInt(20) == 0) return of(shape, Pace.SPACED, orders, 0, random);
        return of(shape, Pace.RACING, orders, random.nextBoolean() ? 0 : random.nextDouble(0.01), random);
    }

    boolean hasMishaps() {
        return mishap > 0;
    }

    Network network() {
        return hasMishaps() ? new Network(0.1, 0.05, Duration.ofMillis(200)) : Network.PERFECT;
    }
}
