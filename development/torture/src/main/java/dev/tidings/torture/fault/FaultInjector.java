package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Causes one fault after another. Each is repaired before the next. */
public final class FaultInjector {

    private static final Logger log = LoggerFactory.getLogger(FaultInjector.class);
    private static final int FLOWS_WITHIN_SECONDS = 60;

    private final World world;
    private final List<Fault> kinds;
    private final List<String> leftOut;
    private final Duration every;
    private final long seed;
    private final Consumer<String> teller;
    private final Random random;
    private final Deque<Fault> round = new ArrayDeque<>();
    private final List<PastFault> struck = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final CountDownLatch ending = new CountDownLatch(1);
    private volatile @Nullable Thread thread;

    /** @param teller receives a line about each fault */
    public FaultInjector(World world, List<Fault> kinds, Duration every, long seed, Consumer<String> teller) {
        this.world = world;
        this.kinds = kinds.stream().filter(fault -> fault.fits(world)).toList();
        this.leftOut = kinds.stream()
                .filter(fault -> !fault.fits(world))
                .map(Fault::kind)
                .toList();
        this.every = every;
        this.seed = seed;
        this.teller = teller;
        this.random = new Random(seed);
    }

    public void start() {
        start(() -> true);
    }

    /** @param isLoadFlowing the first fault waits for it, about a minute at most */
    public void start(BooleanSupplier isLoadFlowing) {
        if (!leftOut.isEmpty()) teller.accept("faults that this run has no target for: " + String.join(", ", leftOut));
        if (kinds.isEmpty()) return;
        thread = Thread.ofPlatform().name("striker").start(() -> strikeUntilEnd(isLoadFlowing));
    }

    public List<PastFault> struck() {
        return List.copyOf(struck);
    }

    /** Returns the faults that could not be caused or repaired. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** Returns whether each kind has had this many turns. */
    public boolean hasCompleted(int rounds) {
        return rounds == 0 || struck.size() + failures.size() >= (long) rounds * kinds.size();
    }

    /** Asks for the end if these rounds are complete. Returns whether the last fault is repaired. Does not wait. */
    public boolean endAfter(int rounds) {
        if (hasCompleted(rounds)) ending.countDown();
        return thread == null || !thread.isAlive();
    }

    private void strikeUntilEnd(BooleanSupplier isLoadFlowing) {
        try {
            for (int second = 0; second < FLOWS_WITHIN_SECONDS && !isLoadFlowing.getAsBoolean(); second++)
                if (ending.await(1, TimeUnit.SECONDS)) return;
            while (!ending.await(every.toMillis(), TimeUnit.MILLISECONDS)) {
                if (round.isEmpty()) round.addAll(Faults.round(kinds, random));
                strike(round.remove());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void strike(Fault fault) throws InterruptedException {
        int number = struck.size() + failures.size() + 1;
        var began = Instant.now();
        try {
            // Each fault has its own generator, so earlier faults do not influence it. Random would start alike for
            // similar seeds.
            var wound = fault.strike(world, new SplittableRandom(seed * 1_000_003 + number));
            teller.accept("fault " + number + " of seed " + seed + ": " + fault.kind() + " " + wound.target());
            ending.await(wound.lasts().toMillis(), TimeUnit.MILLISECONDS);
            wound.mending().mend();
            struck.add(new PastFault(number, fault.kind(), wound.target(), began, Instant.now()));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            log.error("fault {} ({}) could not be caused or repaired", number, fault.kind(), e);
            failures.add("fault " + number + " (" + fault.kind() + ") failed: " + e);
        }
    }

    /** Stops after the current fault is repaired. */
    public void end() throws InterruptedException {
        ending.countDown();
        if (thread != null) thread.join();
    }
}
