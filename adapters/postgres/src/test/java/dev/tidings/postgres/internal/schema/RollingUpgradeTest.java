package dev.tidings.postgres.internal.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Instances of two versions of an application consume the same queue. Only the new one knows the type
 * {@code thing.painted}.
 */
@Tag("faults")
class RollingUpgradeTest {

    private static final String QUEUE = "moves.queue";
    private static final Backoff SOON = Backoff.fixed(Duration.ofMillis(50)).attempts(2);
    private static final MessageProperties CLOUD_EVENT =
            MessageProperties.none().contentType("application/cloudevents+json");
    private static final String UNKNOWN = "state = 'RETRY' and reason = 'unknown-type'";

    @RegisterExtension
    final World world = new World();

    @EventType("thing.painted")
    record Painted(@Subject String thing, String colour) {}

    @Test
    void h38_an_unknown_type_waits_for_a_new_instance() {
        startOld(Subscription.of(QUEUE));
        painted("1", "chair");
        eventually().until(() -> unhandled(UNKNOWN) == 1);
        assertThat(unhandled("type = 'thing.painted' and subject = 'chair' and message_id = '1' and not blocks"))
                .isEqualTo(1);

        startNew(Subscription.of(QUEUE));

        dueAtOnceUntil(() -> order("chair").equals(List.of("painted")));
        eventually().until(() -> unhandled("true") == 0);
    }

    @Test
    void h38_an_unknown_type_blocks_its_ordered_subject() {
        var old = startOld(Subscription.of(QUEUE).ordered());
        painted("1", "chair");
        old.inTransaction(
                tx -> tx.publishAll(List.of(new Moved("chair", 1), new Moved("chair", 2), new Moved("table", 1))));
        eventually().until(() -> order("table").equals(List.of("1")));
        eventually().until(() -> unhandled("state = 'BEHIND' and subject = 'chair'") == 2);
        assertThat(unhandled(UNKNOWN + " and subject = 'chair' and blocks")).isEqualTo(1);

        startNew(Subscription.of(QUEUE).ordered());

        dueAtOnceUntil(() -> order("chair").equals(List.of("painted", "1", "2")));
        eventually().until(() -> unhandled("true") == 0);
    }

    @Test
    void h38_an_unknown_type_uses_up_no_attempts() throws Exception {
        startOld(Subscription.of(QUEUE).retry(Backoff.none()));
        painted("1", "chair");
        eventually().until(() -> unhandled(UNKNOWN) == 1);
        world.execute("update {schema}.unhandled set due_at = now() where attempts = ended");
        eventually()
                .until(() ->
                        unhandled(UNKNOWN + " and last_failure > first_failure and attempts = 0 and ended = 0") == 1);

        var attempts = new AtomicInteger();
        startNew(Subscription.of(QUEUE).retry(SOON), (message, tx) -> {
            attempts.incrementAndGet();
            throw new IllegalStateException("no");
        });

        dueAtOnceUntil(() ->
                unhandled("state = 'DEAD' and reason = 'handler-failed' and attempts = 2") == 1 && attempts.get() == 2);
    }

    @Test
    void h38_an_unknown_type_is_dead_after_an_hour() throws Exception {
        var old = startOld(Subscription.of(QUEUE));
        painted("1", "chair");
        eventually().until(() -> unhandled(UNKNOWN) == 1);

        world.execute("update {schema}.unhandled set awaits_version_since = now() - interval '61 min', due_at = now()");

        eventually().until(() -> unhandled("state = 'DEAD' and reason = 'unknown-type'") == 1);
        assertThat(world.text("select detail from {schema}.unhandled"))
                .contains("thing.painted")
                .contains("Another version of this application")
                .contains(QUEUE);

        old.deadLetters()
                .replay(old.deadLetters()
                        .list(UnhandledFilter.ALL, 0, 1)
                        .getFirst()
                        .id());

        eventually()
                .until(() -> unhandled(UNKNOWN + " and replays = 1 and last_failure > now() - interval '1 min'") == 1);
        startNew(Subscription.of(QUEUE));
        dueAtOnceUntil(() -> order("chair").equals(List.of("painted")));
    }

    @Test
    void h38_dead_letters_return_when_an_instance_knows_their_type() throws Exception {
        var old = startOld(Subscription.of(QUEUE).ordered());
        painted("1", "chair");
        old.inTransaction(tx -> tx.publish(new Moved("chair", 1)));
        eventually().until(() -> unhandled("state = 'BEHIND'") == 1);
        world.execute("update {schema}.unhandled set awaits_version_since = now() - interval '61 min', due_at = now()"
                + " where state = 'RETRY'");
        eventually().until(() -> unhandled("state = 'DEAD' and reason = 'unknown-type'") == 1);
        old.close();

        startNew(Subscription.of(QUEUE).ordered());

        eventually().until(() -> order("chair").equals(List.of("painted", "1")));
        eventually().until(() -> unhandled("true") == 0);
    }

    @Test
    void h8_an_old_instance_remembers_deaths_of_new_ones() throws Exception {
        var time = Instant.now();
        var incoming = new IncomingMessage(QUEUE, "", QUEUE, CLOUD_EVENT, body("1", "chair", time));
        var key = new InboxKey(QUEUE, URI.create("/test"), "1", time);
        var message = new UnhandledMessage(incoming, key, "thing.painted", "chair", null, false);
        world.store().unhandled().messages().begin(message, Duration.ZERO); // the new instance died during the attempt

        startOld(Subscription.of(QUEUE));

        eventually().until(() -> unhandled(UNKNOWN) == 1);
        assertThat(unhandled("ended = 0")).isEqualTo(1);
    }

    @Test
    void h38_an_old_instance_detects_duplicates_of_new_types() {
        var fresh = startNew(Subscription.of(QUEUE));
        var time = Instant.now();
        painted("1", "chair", time);
        eventually().until(() -> order("chair").equals(List.of("painted")));
        fresh.close();

        var old = startOld(Subscription.of(QUEUE));
        painted("1", "chair", time);
        old.inTransaction(tx -> tx.publish(new Moved("table", 1)));

        eventually().until(() -> order("table").equals(List.of("1")));
        eventually().until(() -> world.broker().waiting(QUEUE) + world.broker().unsettled(QUEUE) == 0);
        assertThat(unhandled("true")).isZero();
    }

    private Tidings startOld(Subscription subscription) {
        return world.start(application -> application.subscribe(subscription.on(Moved.class, moves())));
    }

    private Tidings startNew(Subscription subscription) {
        return startNew(
                subscription,
                (message, tx) -> world.effect(tx::connection, message.data().thing(), "painted"));
    }

    private Tidings startNew(Subscription subscription, MessageHandler<Painted> handler) {
        return world.start(application ->
                application.subscribe(subscription.on(Moved.class, moves()).on(Painted.class, handler)));
    }

    private MessageHandler<Moved> moves() {
        return (message, tx) -> world.effect(
                tx::connection,
                message.data().thing(),
                String.valueOf(message.data().number()));
    }

    private void painted(String id, String thing) {
        painted(id, thing, Instant.now());
    }

    private void painted(String id, String thing, Instant time) {
        var stranger = world.broker().connect();
        stranger.start();
        stranger.publish(new OutgoingMessage("", QUEUE, CLOUD_EVENT, body(id, thing, time)), null, true);
    }

    private static byte[] body(String id, String thing, Instant time) {
        return "{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"/test\",\"type\":\"thing.painted\",\"subject\":\"%s\",\"time\":\"%s\",\"data\":{\"thing\":\"%s\",\"colour\":\"red\"}}"
                .formatted(id, thing, time, thing)
                .getBytes(UTF_8);
    }

    private List<String> order(String thing) {
        return world.texts("select instance from {schema}.effect where id = '" + thing + "' order by at");
    }

    private long unhandled(String which) {
        return world.count("select count(*) from {schema}.unhandled where " + which);
    }

    /**
     * Makes the message due until the condition is true, because each attempt by the old instance makes the pauses
     * longer. The due time of a running attempt is its lease, and stays.
     */
    private void dueAtOnceUntil(BooleanSupplier condition) {
        eventually().until(() -> {
            world.execute(
                    "update {schema}.unhandled set due_at = now()"
                            + " where state = 'RETRY' and awaits_version_since is not null and due_at > now() and attempts = ended");
            return condition.getAsBoolean();
        });
    }

    private static ConditionFactory eventually() {
        return await();
    }
}
