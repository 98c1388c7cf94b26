package dev.tidings.spring;

import dev.tidings.internal.text.LogText;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;

/**
 * Declares the application's {@code Queue}, {@code Exchange} and {@code Binding} beans before Tidings starts. Spring AMQP
 * does that with its first connection, and a service without listeners opens none.
 */
final class KeptDeclarations implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(KeptDeclarations.class);

    private final List<RabbitAdmin> admins;
    private final Duration startTimeout;
    private final CountDownLatch tried = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean isRunning;

    KeptDeclarations(List<RabbitAdmin> admins, Duration startTimeout) {
        this.admins = admins;
        this.startTimeout = startTimeout;
    }

    @Override
    public void start() {
        if (admins.isEmpty()) return;
        isRunning = true;
        Thread.ofVirtual().name("tidings-kept-declarations").start(this::declareUntilDone);
        await(tried, startTimeout);
    }

    private void declareUntilDone() {
        for (int seconds = 1; !declare(); seconds = Math.min(30, 2 * seconds))
            if (await(stopped, Duration.ofSeconds(seconds))) return;
    }

    private boolean declare() {
        try {
            admins.forEach(RabbitAdmin::initialize);
            return true;
        } catch (RuntimeException e) {
            log.warn(
                    "cannot declare the queues and exchanges of Spring AMQP; retrying: {}",
                    LogText.of(NestedExceptionUtils.getMostSpecificCause(e)));
            return false;
        } finally {
            tried.countDown();
        }
    }

    /** Returns false if the time has run out. */
    private static boolean await(CountDownLatch latch, Duration atMost) {
        try {
            return latch.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void stop() {
        isRunning = false;
        stopped.countDown();
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 1;
    }
}
