package dev.tidings.e2e.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.EventClass;
import dev.tidings.ForeignMessage;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Upcaster;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.change.LogLines;
import dev.tidings.e2e.change.Transport;
import dev.tidings.json.CloudEventsJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.URI;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;

class AcceptTest {

    private static final String SOURCE = "urn:test:partner";

    @RegisterExtension
    final Harbour harbour = new Harbour(Transport.POSTGRES);

    @RegisterExtension
    final LogLines log = new LogLines();

    private final List<Message<Harbour.Loaded>> handled = new CopyOnWriteArrayList<>();

    static ForeignMessage loaded(int number, int ships) {
        return ForeignMessage.of(SOURCE, "m" + number, "ship.loaded", Harbour.dataOf(number, ships));
    }

    private Subscription watching() {
        return Subscription.of(harbour.queue).ordered().on(Harbour.Loaded.class, (message, tx) -> {
            handled.add(message);
            harbour.note(message, tx);
        });
    }

    @Test
    void a_message_that_was_accepted_before_a_stop_takes_effect_once_and_reaches_no_exchange() {
        var peer = new Peer(Peer.WORKING);
        var forwarder = Subscription.of(harbour.name + ".out").forward(harbour.name, "#", peer);
        var stopped = harbour.build(harbour.builder().subscribe(watching()).subscribe(forwarder));
        stopped.accept(harbour.queue, loaded(0, 1));
        stopped.close();

        var tidings = harbour.start(watching(), forwarder);
        tidings.accept(harbour.queue, loaded(0, 1));
        tidings.accept(harbour.queue, loaded(1, 1));
        await().until(() -> harbour.effects().contains(1));
        Harbour.publish(tidings, 2, 3, 1);

        await().until(() -> harbour.effects().contains(2) && !peer.confirmed.isEmpty());
        assertThat(harbour.effects()).containsExactly(0, 1, 2);
        assertThat(peer.numbers()).containsExactly(2);
        assertThat(handled.getFirst().source()).hasToString(SOURCE + "#ship.loaded");
        assertThat(handled.getFirst().headers()).isNotEmpty();
        assertThat(JsonMapper.shared().writeValueAsString(handled.getFirst()))
                .as("the JSON that an application writes of a message")
                .contains("\"extensions\":{},\"data\":")
                .doesNotContain("headers");
    }

    @Test
    void an_own_event_that_comes_back_takes_effect_once() {
        var peer = new Peer(Peer.WORKING);
        var tidings =
                harbour.start(watching(), Subscription.of(harbour.name + ".out").forward(harbour.name, "#", peer));
        Harbour.publish(tidings, 0, 1, 1);
        await().until(() -> !peer.sent.isEmpty());
        var left = peer.sent.getFirst();

        assertThatThrownBy(() ->
                        tidings.accept(harbour.queue, ForeignMessage.of(SOURCE, left.id(), left.type(), left.data())))
                .hasMessageContaining("would take effect twice");
        tidings.accept(harbour.queue, ForeignMessage.of(SOURCE, left.id(), left.type(), left.cloudEvent()));

        Harbour.publish(tidings, 1, 2, 1);
        await().until(() -> harbour.effects().contains(1));
        assertThat(harbour.effects()).containsExactly(0, 1);
    }

    record Moored(@Nullable String ship) {}

    @Test
    void an_own_class_is_never_handled_empty() {
        var moored = new CopyOnWriteArrayList<Moored>();
        var tidings = harbour.start(harbour.builder()
                .event(EventClass.of(Moored.class, "ship.moored").exchange(harbour.name))
                .subscribe(
                        Subscription.of(harbour.queue).on(Moored.class, (message, tx) -> moored.add(message.data()))));
        assertThatThrownBy(() -> tidings.accept(harbour.queue, ForeignMessage.of(SOURCE, "1", "ship.moored", "")))
                .hasMessageContaining("the body is empty");

        tidings.accept(harbour.queue, ForeignMessage.of(SOURCE, "2", "ship.moored", "{\"Message\":\"{}\"}"));
        tidings.accept(harbour.queue, ForeignMessage.of(SOURCE, "3", "ship.moored", "{\"ship\":\"a\"}"));
        var wrapped = "{\"schema\":{},\"payload\":{\"ship\":\"b\"}}";
        tidings.accept(harbour.queue, ForeignMessage.of(SOURCE, "4", "ship.moored", wrapped));

        await().until(() -> tidings.deadLetters().count(UnhandledFilter.ALL) == 2 && !moored.isEmpty());
        assertThat(moored).containsExactly(new Moored("a"));
    }

    @Test
    void two_types_with_one_id_both_take_effect_once() {
        var moored = new CopyOnWriteArrayList<Moored>();
        var tidings = harbour.start(harbour.builder()
                .event(EventClass.of(Moored.class, "ship.moored").exchange(harbour.name))
                .subscribe(watching().on(Moored.class, (message, tx) -> moored.add(message.data()))));

        tidings.accept(harbour.queue, loaded(0, 1));
        for (int copy = 0; copy < 2; copy++)
            tidings.accept(
                    harbour.queue,
                    ForeignMessage.of(SOURCE, "m0", "ship.moored", "{\"ship\":\"a\"}")
                            .subject("ship-0"));
        tidings.accept(harbour.queue, loaded(1, 1));

        await().until(() -> harbour.effects().equals(List.of(0, 1)));
        assertThat(moored).containsExactly(new Moored("a"));
    }

    @Test
    void a_propagated_header_arrives_in_any_case_and_the_extensions_can_be_serialized() throws Exception {
        var tidings = harbour.start(
                harbour.builder().propagate("tenant", "x-tenant-id").subscribe(watching()));

        tidings.accept(harbour.queue, loaded(0, 1).header("X-tenant-id", "acme"));

        await().until(() -> !handled.isEmpty());
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(handled.getFirst().extensions());
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            assertThat(in.readObject()).isEqualTo(Map.of("tenant", "acme"));
        }
    }

    @Test
    void a_header_gives_the_version_for_the_upcasters() {
        var upcaster = Upcaster.to("ship.loaded", "1.0.0", data -> data.put("number", 7));
        var tidings = harbour.start(harbour.builder()
                .format(CloudEventsJson.format().upcasting(List.of(upcaster)))
                .subscribe(watching()));

        tidings.accept(harbour.queue, loaded(0, 1).header("ce_dataschema", "urn:tidings:schema:ship.loaded:0.9.0"));
        tidings.accept(harbour.queue, loaded(1, 1).header("ce_dataschema", "urn:tidings:schema:ship.left:0.9.0"));

        await().until(() -> harbour.effects().equals(List.of(7)));
        await().untilAsserted(() -> assertThat(Harbour.deadLetters(tidings))
                .map(letter -> letter.failure().detail())
                .singleElement()
                .asString()
                .contains("has no version"));
    }

    @Test
    void a_cloud_event_may_have_its_json_in_base64() {
        var tidings = harbour.start(watching());
        var data = Base64.getEncoder().encodeToString(Harbour.dataOf(0, 1).getBytes(UTF_8));

        tidings.accept(harbour.queue, ForeignMessage.cloudEvent("""
            {"specversion":"1.0","id":"e1","source":"urn:test:far","type":"ship.loaded",
             "datacontenttype":"application/json","data_base64":"%s"}""".formatted(data)));

        await().until(() -> harbour.effects().equals(List.of(0)));
    }

    @Test
    void bad_input_is_refused_before_the_ack() {
        var tidings = harbour.start(harbour.builder()
                .limits(Limits.DEFAULT.maxBytes(1_000))
                .subscribe(watching())
                .subscribe(Subscription.of(harbour.name + ".out").forward(harbour.name, "#", Peer.WORKING)));
        Map.of(
                        "has no id", ForeignMessage.of(SOURCE, null, "ship.loaded", "{}"),
                        "id must be", ForeignMessage.of(SOURCE, "a b", "ship.loaded", "{}"),
                        "has no type", ForeignMessage.of(SOURCE, "a", null, "{}"),
                        "is no URI", ForeignMessage.of("the partner", "a", "ship.loaded", "{}"),
                        "the limit is 1000", ForeignMessage.of(SOURCE, "a", "ship.loaded", new byte[1_001]),
                        "64",
                                ForeignMessage.of(
                                        SOURCE,
                                        "a",
                                        "ship.loaded",
                                        "{\"a\":" + "[".repeat(100) + "]".repeat(100) + "}"),
                        "subject must be", loaded(0, 1).subject("a\0"),
                        "shorter headers", loaded(0, 1).header("a", "x".repeat(40_000)),
                        "no specversion", ForeignMessage.cloudEvent("{}"),
                        "id is missing", ForeignMessage.cloudEvent("{\"specversion\":\"1.0\"}"))
                .forEach((cause, message) -> assertThatThrownBy(() -> tidings.accept(harbour.queue, message))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining(cause));
        Map.of("biling", harbour.queue, harbour.name + ".out", "could loop")
                .forEach((queue, hint) -> assertThatThrownBy(() -> tidings.accept(queue, loaded(0, 1)))
                        .isInstanceOf(ConfigurationException.class)
                        .hasMessageContaining(hint));

        tidings.accept(harbour.queue, loaded(1, 1));
        await().until(() -> harbour.effects().equals(List.of(1)));
        assertThat(harbour.count("unhandled")).isZero();
    }

    @Test
    @Tag("faults")
    void the_id_of_a_cloud_event_wins_over_that_of_the_broker() {
        var tidings = harbour.start(watching());
        var time = Instant.now().minusSeconds(5);
        var body = """
            {"specversion":"1.0","id":"e1","source":"urn:test:far","type":"ship.loaded","subject":"ship-0",
             "time":"%s","correlationid":"c1","tenant":"acme","tidingstick":"x","data":%s}""".formatted(time, Harbour.dataOf(0, 1));

        tidings.accept(
                harbour.queue, ForeignMessage.of(SOURCE, "copy-1", null, body).subject("group"));
        tidings.accept(harbour.queue, ForeignMessage.of(SOURCE, "copy-2", "other", body));
        tidings.accept(harbour.queue, ForeignMessage.cloudEvent(body));
        tidings.accept(harbour.queue, loaded(1, 1));

        await().until(() -> harbour.effects().contains(1));
        assertThat(harbour.effects()).containsExactly(0, 1);
        assertThat(handled.getFirst())
                .isEqualTo(Message.builder(
                                "e1", URI.create("urn:test:far"), "ship.loaded", new Harbour.Loaded("ship-0", 0))
                        .subject("ship-0")
                        .time(time)
                        .correlationId("c1")
                        .extensions(Map.of("tenant", "acme"))
                        .build());
    }

    /** The inbox's key would still undo a second effect, but the handler would have run. */
    @Test
    @Tag("faults")
    void an_accepted_message_is_never_a_first_copy() {
        var tidings = harbour.start(harbour.builder()
                .subscribe(Subscription.of(harbour.queue)
                        .on(Harbour.Loaded.class, (message, tx) -> handled.add(message))));
        var hex = "%012x".formatted(System.currentTimeMillis());
        var youngId = hex.substring(0, 8) + "-" + hex.substring(8) + "-7000-8000-000000000001";

        tidings.accept(
                harbour.queue,
                ForeignMessage.of(SOURCE, youngId, "ship.loaded", Harbour.dataOf(0, 1))
                        .header("tidings-copy", "first"));

        await().until(() -> handled.size() == 1);
        assertThat(handled.getFirst().headers()).doesNotContainKey("tidings-copy");
    }

    @Test
    @Tag("faults")
    void a_malformed_body_is_a_dead_letter_that_holds_up_its_subject_and_an_unknown_type_waits() {
        var tidings = harbour.start(watching());

        tidings.accept(
                harbour.queue,
                ForeignMessage.of(SOURCE, "bad", "ship.loaded", "{\"ship\":").subject("ship-0"));
        tidings.accept(
                harbour.queue,
                ForeignMessage.of(SOURCE, "new", "ship.sunk", "{}").subject("ship-9"));
        tidings.accept(harbour.queue, loaded(0, 2));
        tidings.accept(harbour.queue, loaded(1, 2));

        await().until(() -> harbour.effects().equals(List.of(1)) && harbour.count("unhandled") == 3);
        assertThat(harbour.count("unhandled where state = 'DEAD' and reason = 'malformed'"))
                .isOne();
        assertThat(harbour.count("unhandled where state = 'BEHIND'")).isOne();
        await().until(() -> harbour.count("unhandled where state <> 'DEAD' and reason = 'unknown-type'") == 1);
    }

    @Test
    @Tag("faults")
    void an_accepted_message_stays_if_the_transaction_around_the_call_rolls_back() {
        var tidings = harbour.start(watching());

        assertThatThrownBy(() -> tidings.inTransaction(tx -> {
                    tidings.accept(harbour.queue, loaded(0, 1));
                    throw new IllegalStateException("later");
                }))
                .hasMessage("later");

        await().until(() -> harbour.effects().equals(List.of(0)));
    }
}
