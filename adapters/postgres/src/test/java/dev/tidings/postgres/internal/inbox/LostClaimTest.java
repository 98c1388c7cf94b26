package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A transaction that does not find its stored message has not handled it. */
@Tag("faults")
class LostClaimTest {

    @RegisterExtension
    final World world = new World();

    @Test
    void a_stored_message_stays_until_the_inbox_has_its_key() {
        var calls = new AtomicInteger();
        var tidings = world.start(application -> application.subscribe(Subscription.of("moves.queue")
                .retry(Backoff.fixed(Duration.ofMillis(20)).attempts(5))
                .on(Moved.class, (message, tx) -> {
                    if (calls.incrementAndGet() == 1) throw new IllegalStateException("once");
                    world.effect(tx::connection, "chair", "any");
                    if (calls.get() > 2) return;
                    try (var hide = tx.connection().createStatement()) {
                        hide.execute("delete from " + world.schema() + ".unhandled");
                    }
                })));

        tidings.publisher().publish(new Moved("chair", 1));

        await().until(() -> calls.get() > 1 && world.count("select count(*) from {schema}.unhandled") == 0);
        assertThat(world.effects("chair")).isOne();
    }
}
