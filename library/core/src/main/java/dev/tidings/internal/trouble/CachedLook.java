package dev.tidings.internal.trouble;

import dev.tidings.Trouble;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a question, from at most ten seconds ago. Only one look runs at a time, on its own thread. A look
 * without an answer is given up after a minute. Thread-safe.
 */
final class CachedLook {

    private static final Duration FRESH = Duration.ofSeconds(10);
    private static final Duration ABANDONED = Duration.ofMinutes(1);

    private final Supplier<List<Trouble>> question;
    private final Environment environment;
    private @Nullable Look last; // guarded by this

    CachedLook(Supplier<List<Trouble>> question, Environment environment) {
        this.question = question;
        this.environment = environment;
    }

    sealed interface Reading {

        record Told(List<Trouble> troubles) implements Reading {}

        record Failed(String reason) implements Reading {}
    }

    /** Returns the last look if it is fresh or still runs, and begins another one otherwise. */
    synchronized Look current() {
        var look = last;
        if (look != null
                && environment.nanoTime() - look.begun < look.lastsFor().toNanos()) return look;
        if (look != null) look.thread.interrupt(); // a hanging query gives its connection back
        last = look = new Look(look == null ? Set.of() : look.places);
        look.thread.start();
        return look;
    }

    private record Place(String code, String name) {

        static Place of(Trouble trouble) {
            return new Place(trouble.code(), trouble.name());
        }
    }

    final class Look {

        private final long begun = environment.nanoTime();
        private final CountDownLatch done = new CountDownLatch(1);
        private final Thread thread;
        private volatile Set<Place> places = Set.of();
        private volatile @Nullable Reading reading;

        /** @param before the places with trouble at the previous look */
        private Look(Set<Place> before) {
            this.thread = Thread.ofVirtual().name("tidings-health").unstarted(() -> ask(before));
        }

        private Duration lastsFor() {
            return reading == null ? ABANDONED : FRESH;
        }

        @SuppressWarnings("CatchingUnchecked") // callers wait for the result
        private void ask(Set<Place> before) {
            try {
                var all = question.get();
                places = all.stream().map(Place::of).collect(Collectors.toSet());
                reading = new Reading.Told(all.stream()
                        .filter(trouble -> !needsSecondLook(trouble) || before.contains(Place.of(trouble)))
                        .toList());
            } catch (Throwable e) {
                reading = new Reading.Failed(String.valueOf(e.getMessage()));
            } finally {
                done.countDown();
            }
        }

        /**
         * @param deadline as {@link Environment#nanoTime()}
         * @return null if the look has no result by then
         */
        @Nullable
        Reading await(long deadline) {
            try {
                if (reading == null)
                    environment.await(done, Duration.ofNanos(Math.max(0, deadline - environment.nanoTime())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return reading;
        }
    }

    private static boolean needsSecondLook(Trouble trouble) {
        var kind = TroubleKind.of(trouble.code());
        return kind != null && kind.isUsualForAMoment();
    }
}
