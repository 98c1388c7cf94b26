package dev.tidings.e2e.trouble;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A subscription whose handler the test makes fail or hang. */
final class Mail {

    static final String QUEUE = "mails.queue";

    @EventType("user.created")
    record UserCreated(@Subject String user) {}

    private volatile @Nullable Exception failure;
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    /** A failed message waits for longer than the test runs. */
    Subscription subscription() {
        return Subscription.of(QUEUE)
                .retry(Backoff.fixed(Duration.ofHours(1)).immediately(0))
                .deadLetterOn(IllegalArgumentException.class)
                .on(UserCreated.class, (message, tx) -> send());
    }

    /** Ignores interrupts while it hangs. */
    void send() throws Exception {
        gate.join();
        var thrown = failure;
        if (thrown != null) throw thrown;
    }

    void fail(Exception with) {
        failure = with;
    }

    void hang() {
        gate = new CompletableFuture<>();
    }

    void work() {
        failure = null;
        gate.complete(null);
    }
}
