package dev.tidings.e2e.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.ForeignMessage;
import dev.tidings.Personal;
import dev.tidings.PublishOptions;
import dev.tidings.RetryAfter;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.e2e.bridge.Harbour.Loaded;
import dev.tidings.e2e.bridge.Harbour.Weighed;
import dev.tidings.e2e.change.Transport;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The inbox tells a copy of a message from another message with its id. */
class RepeatedIdsTest {

    @RegisterExtension
    final Harbour harbour = new Harbour(Transport.POSTGRES);

    private void accept(Tidings tidings, String id, String json) {
        tidings.accept(harbour.queue, ForeignMessage.of("urn:test:partner", id, "ship.loaded", json));
    }

    private static DeadLetter awaitParked(Tidings tidings) {
        var letter = await().until(() -> Harbour.deadLetters(tidings), all -> all.size() == 1)
                .getFirst();
        assertThat(letter.failure().reason()).isEqualTo("id-reused");
        return letter;
    }

    @Test
    void other_data_under_a_known_id_is_parked_and_takes_effect_once_after_a_replay() {
        var tidings = harbour.start(harbour.noting(harbour.queue));
        accept(tidings, "a", Harbour.dataOf(1, 1));
        accept(tidings, "a", Harbour.dataOf(2, 1));
        accept(tidings, "a", Harbour.dataOf(2, 1));
        accept(tidings, "b", Harbour.dataOf(3, 1));
        await().until(() -> harbour.effects().equals(List.of(1, 3)));

        tidings.deadLetters().replay(awaitParked(tidings).id());
        await().until(() -> harbour.effects().size() == 3);
        accept(tidings, "a", Harbour.dataOf(2, 1));
        accept(tidings, "c", Harbour.dataOf(4, 1));

        await().until(() -> harbour.effects().contains(4));
        assertThat(harbour.effects()).containsExactly(1, 3, 2, 4);
        assertThat(Harbour.deadLetters(tidings)).isEmpty();
    }

    @Test
    void a_copy_in_another_form_is_skipped() {
        var tidings = harbour.start(harbour.noting(harbour.queue));
        var event = """
            {"specversion":"1.0","id":"a","source":"urn:test:far","type":"ship.loaded","data":%s}""";

        tidings.accept(harbour.queue, ForeignMessage.cloudEvent(event.formatted("""
            {"ship":"ship-0","number":1,"netTons":2.50,"tags":["p","q"],"owner":"tidings:personal:AQ1"}""")));
        tidings.accept(harbour.queue, ForeignMessage.cloudEvent(event.formatted("""
            { "tags": ["q", "p"], "net_tons": 2.5, "flag": null, "owner": "tidings:personal:AQ2", "number": 1, "ship": "ship-\\u0030" }""")));
        accept(tidings, "b", Harbour.dataOf(2, 1));

        await().until(() -> harbour.effects().equals(List.of(1, 2)));
        assertThat(Harbour.deadLetters(tidings)).isEmpty();
    }

    @EventType(value = "ship.routed", exchange = "${harbour}")
    record Routed(String ship, List<String> ports) {}

    @Test
    void a_list_in_another_order_is_other_data() {
        var tidings = harbour.start(Subscription.of(harbour.queue).on(Routed.class, (message, tx) -> {}));

        for (var ports : List.of(List.of("Kiel", "Oslo"), List.of("Oslo", "Kiel")))
            tidings.inTransaction(tx -> tx.publish(
                    new Routed("ship-0", ports), PublishOptions.none().id("a")));

        awaitParked(tidings);
    }

    @EventType(value = "ship.crewed", exchange = "${harbour}")
    record Crewed(@Subject String sailor, @Personal String name) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void another_personal_value_is_other_data_and_a_new_ciphertext_is_not(boolean waits) {
        var names = new CopyOnWriteArrayList<String>();
        var tidings = harbour.start(harbour.builder()
                .masterKeys(Base64.getEncoder().encodeToString(new byte[32]))
                .subscribe(Subscription.of(harbour.queue).on(Crewed.class, (message, tx) -> {
                    names.add(message.data().name());
                    if (waits) throw new RetryAfter(Duration.ofHours(1));
                })));
        Consumer<String> publish = name -> tidings.inTransaction(tx ->
                tx.publish(new Crewed("sailor-1", name), PublishOptions.none().id("a")));
        publish.accept("Ada");
        await().until(() -> harbour.count(waits ? "unhandled" : "inbox") > 0);

        publish.accept("Ada");
        publish.accept("Grace");

        awaitParked(tidings);
        tidings.inTransaction(tx -> tx.publish(new Crewed("sailor-2", "Linus")));
        await().until(() -> names.contains("Linus"));
        assertThat(names).containsExactly("Ada", "Linus");
        assertThat(Harbour.deadLetters(tidings)).hasSize(1);
    }

    @Test
    void a_second_type_under_a_generated_id_is_parked() {
        var tidings = harbour.start(harbour.noting(harbour.queue).on(Weighed.class, (message, tx) -> {}));
        var loaded = Harbour.publish(tidings, 0, 1, 1).getFirst();

        tidings.inTransaction(tx -> tx.publish(
                new Weighed("ship-0", BigDecimal.ONE), PublishOptions.none().id(loaded.id())));

        assertThat(awaitParked(tidings).message().type()).isEqualTo("ship.weighed");
    }

    @Test
    void other_data_is_parked_while_the_first_message_waits_for_its_retry() {
        var tidings = harbour.start(Subscription.of(harbour.queue).on(Loaded.class, (message, tx) -> {
            throw new RetryAfter(Duration.ofHours(1));
        }));
        accept(tidings, "a", Harbour.dataOf(1, 1));
        await().until(() -> harbour.count("unhandled") == 1);

        accept(tidings, "a", Harbour.dataOf(1, 1));
        accept(tidings, "a", Harbour.dataOf(2, 1));

        awaitParked(tidings);
        assertThat(harbour.count("unhandled")).isEqualTo(2);
    }

    @Test
    void a_subscription_may_want_only_the_first_message_of_each_id() {
        var tidings = harbour.start(harbour.noting(harbour.queue).skipReusedIds());

        accept(tidings, "a", Harbour.dataOf(1, 1));
        accept(tidings, "a", Harbour.dataOf(2, 1));
        accept(tidings, "b", Harbour.dataOf(3, 1));

        await().until(() -> harbour.effects().equals(List.of(1, 3)));
        assertThat(Harbour.deadLetters(tidings)).isEmpty();
    }

    @Test
    void a_message_without_a_time_takes_effect_once_although_it_comes_again_after_a_month() {
        var tidings = harbour.start(harbour.noting(harbour.queue));
        accept(tidings, "a", Harbour.dataOf(1, 1));
        await().until(() -> harbour.effects().size() == 1);
        new JdbcTemplate(harbour.pool).execute("""
            delete from {schema}.inbox where time > 'epoch';
            update {schema}.inbox set handled_at = handled_at - interval '30 days';
            select {schema}.inbox_forget_some(7 * 86400000)""".replace("{schema}", harbour.name));
        tidings.close();

        var later = harbour.start(harbour.noting(harbour.queue));
        accept(later, "a", Harbour.dataOf(1, 1));
        accept(later, "b", Harbour.dataOf(2, 1));

        await().until(() -> harbour.effects().contains(2));
        assertThat(harbour.effects()).containsExactly(1, 2);
    }
}
