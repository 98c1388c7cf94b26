package dev.tidings.internal.monitoring;

import dev.tidings.Subscription;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.SpareCarriers;
import dev.tidings.internal.monitoring.HandlerWatch.Watched;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps handlers that compute on virtual threads from stopping all other virtual threads (ADR 50). */
final class CarrierWatch implements BackgroundTask.Pass {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final Duration EVERY = Duration.ofMillis(50);
    private static final Duration WITHOUT_HANDLERS = Duration.ofMillis(250);
    private static final Duration COMPUTES_AFTER = Duration.ofMillis(100);
    private static final Duration LENT_AT_LEAST = Duration.ofSeconds(3);

    private final Set<Watched> running;
    private final SpareCarriers carriers = new SpareCarriers();
    private final Set<String> told = new HashSet<>();
    private long neededAt;

    CarrierWatch(Set<Watched> running) {
        this.running = running;
    }

    @Override
    public Duration run() {
        if (!running.isEmpty() && carriers.areNeeded()) lend();
        else if (carriers.lent() > 0 && System.nanoTime() - neededAt > LENT_AT_LEAST.toNanos())
            carriers.takeBackAllBut((int)
                    computing().filter(each -> each.isOlderThan(COMPUTES_AFTER)).count());
        return running.isEmpty() ? WITHOUT_HANDLERS : EVERY;
    }

    /** Includes those that wait for a carrier. */
    private Stream<Watched> computing() {
        return running.stream()
                .filter(each -> each.thread().isVirtual() && each.thread().getState() == Thread.State.RUNNABLE);
    }

    private void lend() {
        var computing = computing().map(Watched::queue).distinct().sorted().toList();
        if (computing.isEmpty()) return; // the application's own threads are its own business
        neededAt = System.nanoTime();
        boolean isLent = carriers.lendMore();
        if (!told.addAll(computing)) return;
        var advice = "If they compute for long, give their subscription platformThreads() or platform-threads";
        if (isLent)
            log.info("busy handlers have held up other virtual threads for a moment, queues={}. {}", computing, advice);
        else log.warn("busy handlers hold up all other virtual threads, queues={}. {}", computing, advice);
    }

    @Override
    public void end(boolean interrupted) {
        carriers.takeBackAllBut(0);
    }
}
