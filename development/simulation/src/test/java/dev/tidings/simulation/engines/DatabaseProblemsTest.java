package dev.tidings.simulation.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.Instance;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.testkit.internal.simulation.ForwardingFormat;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Problems with the database use up no attempts, and retries do not flood the database. */
class DatabaseProblemsTest {

    private static final BellPressed NORTH = new BellPressed("north", 1);

    private final Stage stage = new Stage();

    @Test
    void lookups_slow_down_during_a_database_outage() {
        handledBy((message, tx) -> {});
        stage.silence("Inbox.look");
        stage.publish(NORTH);

        stage.passes(ofMinutes(1));

        assertThat(waits("Inbox.look")).isEqualTo(growing());
        stage.heal();
        stage.until(() -> stage.opened().size() == 1);
        assertThat(stage.deadLetters()).isEmpty();
    }

    @Test
    void attempts_to_store_a_failure_slow_down() {
        handledBy((message, tx) -> {
            throw new IllegalStateException("the bell is broken");
        });
        stage.silence("UnhandledMessages.store");
        stage.publish(NORTH);

        stage.passes(ofMinutes(1));

        assertThat(waits("UnhandledMessages.store")).isEqualTo(growing());
        stage.heal();
        stage.until(() -> stage.deadLetters().size() == 1);
        assertThat(stage.begun()).hasSize(1);
    }

    @Test
    void the_victim_of_a_conflict_is_retried_immediately() {
        handledBy((message, tx) -> {
            if (stage.begun().size() <= 2) throw new SQLException("two wait for each other", "40P01");
        });
        stage.publish(NORTH);

        stage.until(() -> stage.opened().size() == 1);

        assertThat(stage.begun()).hasSize(3);
        assertThat(stage.begun().get(2).at().minus(stage.begun().get(0).at())).isEqualTo(ofMillis(30));
        assertThat(stage.deadLetters()).isEmpty();
    }

    @Test
    void an_unstorable_failure_goes_to_the_broker() {
        handledBy((message, tx) -> {
            throw new IllegalStateException("the bell is broken");
        });
        stage.refuse("UnhandledMessages.store", "22021");

        stage.publish(NORTH);

        stage.until(() -> stage.broker().waiting(Stage.QUEUE + ".dlq") == 1);
        stage.passes(ofSeconds(20));
        assertThat(stage.begun()).hasSize(1);
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
    }

    @Test
    void an_inbox_error_costs_no_message() {
        handledBy((message, tx) -> {});
        stage.refuse("Inbox.look", "42P01"); // somebody dropped its table
        stage.publish(NORTH);
        stage.passes(ofMinutes(1));

        stage.heal();

        stage.until(() -> stage.opened().size() == 1);
        assertThat(stage.deadLetters()).isEmpty();
    }

    @Test
    void an_unstorable_key_makes_a_dead_letter() {
        handledBy((message, tx) -> {});
        stage.refuse("Inbox.look", "22021");

        stage.publish(NORTH);

        stage.until(() -> stage.deadLetters().size() == 1);
        assertThat(stage.deadLetters().getFirst().failure().reason()).isEqualTo("unstorable");
        assertThat(stage.begun()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void an_unreadable_message_does_not_block_others(int batch) {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .batched(batch)
                        .on(BellPressed.class, instance.opens((message, tx) -> {})));

        stage.publish("nothing that has a meaning".getBytes(UTF_8));
        stage.publish(NORTH);

        stage.until(() -> stage.opened().size() == 1);
        assertThat(stage.deadLetters())
                .hasSize(1)
                .allMatch(each -> each.failure().reason().equals("malformed"));
    }

    @Test
    void an_ordered_queue_parks_unreadable_and_large_messages() {
        var read = new ArrayList<Integer>();
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .ordered()
                        .on(BellPressed.class, instance.opens((message, tx) -> instance.waits(ofMillis(10)))),
                builder -> builder.limits(Limits.DEFAULT.maxBytes(36)).format(new Reading(stage.format(), read)));

        stage.publish("nothing that has a meaning".getBytes(UTF_8));
        stage.publish(new byte[37]);
        stage.publish(new byte[36]);
        stage.publish(NORTH, new BellPressed("north", 2)); // exactly at the limit

        stage.until(() -> stage.opened().size() == 2 && stage.deadLetters().size() == 3);
        assertThat(read).contains(36).doesNotContain(37);
        assertThat(stage.begun().get(1).at().minus(stage.begun().get(0).at())).isEqualTo(ofMillis(10));
    }

    @Test
    void inbox_maintenance_runs_every_minute() {
        var one = handledBy((message, tx) -> {});
        stage.passes(ofMinutes(3).plusSeconds(1));
        assertThat(waits("Inbox.keep")).containsExactly(ofMinutes(1), ofMinutes(1), ofMinutes(1));

        stage.silence("Inbox.keep");
        stage.passes(ofMinutes(5));
        var pauses = waits("Inbox.keep").stream().map(Duration::toMillis).toList();
        Stage.assertPauses(pauses.subList(4, pauses.size()), 2_000, 4_000, 8_000, 16_000, 32_000, 60_000);

        one.closesAndLives();
        stage.passes(ofSeconds(1));
        int before = stage.called("Inbox.keep").size();
        stage.passes(ofMinutes(5));
        assertThat(stage.called("Inbox.keep")).hasSize(before);
    }

    private Instance handledBy(MessageHandler<BellPressed> work) {
        return stage.start(
                "one",
                instance ->
                        Subscription.of(Stage.QUEUE).retry(Backoff.none()).on(BellPressed.class, instance.opens(work)));
    }

    private List<Duration> waits(String port) {
        var at = stage.called(port);
        var waits = new ArrayList<Duration>();
        for (int i = 1; i < at.size(); i++) waits.add(at.get(i).minus(at.get(i - 1)));
        return waits;
    }

    private static List<Duration> growing() {
        return List.of(200, 400, 800, 1_600, 3_200, 6_400, 10_000, 10_000, 10_000, 10_000).stream()
                .map(Duration::ofMillis)
                .toList();
    }

    /** Records the sizes of decoded messages. */
    private static final class Reading extends ForwardingFormat {

        private final List<Integer> sizes;

        Reading(MessageFormat format, List<Integer> sizes) {
            super(format);
            this.sizes = sizes;
        }

        @Override
        public Message<?> decode(IncomingMessage incoming, MessageTypes types) {
            sizes.add(incoming.body().length);
            return super.decode(incoming, types);
        }
    }
}
