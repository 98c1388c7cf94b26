package dev.tidings.e2e.personal;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** One case of {@link ErasurePropertyTest}: a person, the routes of their name, and the time of their erasure. */
final class Canary {

    /** A way to pass the name on. */
    enum Hop {
        PUBLISH,
        IN_ORDER,
        IN_BATCH,
        SCHEDULE,
        OTHER_TRANSACTION,
        READ_STREAM,
        DECIDER,
        PROJECTION,
        SAGA,
        RETRY,
        DEAD_LETTER
    }

    final String person;
    final String name;
    final String newName;
    final List<List<Hop>> routes;

    /** The route of the new name; empty if the person does not register again. */
    final List<Hop> routeAfterwards;

    /** The number of steps until the erasure. Negative before the registration. */
    private final AtomicInteger stepsLeft = new AtomicInteger(-1);

    private final int steps;

    /** A tick of the service's counter after the erasure has committed. */
    volatile long erasedAt = Long.MAX_VALUE;

    Canary(long seed) {
        var random = new Random(new SplittableRandom(seed).nextLong());
        this.person = "seed-" + seed;
        this.name = "Canary<" + seed + ">";
        this.newName = "Phoenix<" + seed + ">";
        this.routes = List.of(route(random), route(random), route(random));
        this.routeAfterwards = random.nextBoolean() ? route(random) : List.of();
        this.steps = 1 + random.nextInt(45);
    }

    /** Has at most one dead letter, because each replay takes up to a second. */
    private static List<Hop> route(Random random) {
        var route = new ArrayList<Hop>();
        for (int length = 1 + random.nextInt(5); route.size() < length; ) {
            var hop = List.of(Hop.values()).get(random.nextInt(Hop.values().length));
            if (hop != Hop.DEAD_LETTER || !route.contains(hop)) route.add(hop);
        }
        return List.copyOf(route);
    }

    void beginCounting() {
        stepsLeft.set(steps);
    }

    boolean isCounting() {
        return stepsLeft.get() > 0;
    }

    /** Counts a step, and returns whether the erasure follows it. */
    boolean isErasedNow() {
        return stepsLeft.decrementAndGet() == 0;
    }

    /** Stops counting, and returns whether the erasure is still to come. */
    boolean endCounting() {
        return stepsLeft.getAndSet(-1) > 0;
    }
}
