package dev.tidings.e2e.wire;

import static dev.tidings.Place.field;
import static dev.tidings.Place.header;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import dev.tidings.ShortForm;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.Applications;
import dev.tidings.e2e.Warnings;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** A service exchanges events with a program that has neither an inbox nor subjects. */
class PeerMessagesTest {

    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final String sent =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssZ").format(now.atOffset(ZoneOffset.ofHours(1)));
    private static final String SHORT_FORM = """
        {"id":"%s","timestamp":"NOW","type":"user.scored","data":{"user":"%s","points":%s}}""";
    private static final String CLOUD_EVENT = """
        {"specversion":"1.0","source":"/peer","id":"%s","type":"user.scored","data":{"user":"%s","points":%s}}""";

    // snippet: short-form
    @ShortForm
    @EventType("user.scored")
    record UserScored(@Subject String user, int points) {}
    // end

    public record Own(String user, int points) {}

    @RegisterExtension
    final Applications applications = new Applications();

    @RegisterExtension
    final Warnings warnings = new Warnings();

    private final List<Message<UserScored>> handled = new CopyOnWriteArrayList<>();

    private Subscription scores() {
        return Subscription.of("scores")
                .retry(Backoff.none())
                .on(UserScored.class, (message, tx) -> handled.add(message));
    }

    private Tidings start(Subscription subscription) {
        return applications.start(
                application -> application.store(InMemoryStore.create()).subscribe(subscription));
    }

    private void send(String json, MessageProperties properties) {
        try (var client = applications.broker().connect()) {
            client.start();
            client.publish(
                    new OutgoingMessage(
                            "user.events",
                            "user.scored",
                            properties,
                            json.replace("NOW", sent).getBytes(UTF_8)),
                    null,
                    true);
        }
    }

    private void send(String json) {
        send(json, MessageProperties.none());
    }

    private List<Integer> awaitPoints(int count) {
        await().until(() -> handled.size() == count);
        return handled.stream().map(each -> each.data().points()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {SHORT_FORM, CLOUD_EVENT})
    void an_ordered_queue_takes_the_subject_from_the_record(String form) {
        start(scores().ordered());

        for (int points = 0; points < 100; points++) send(form.formatted("e" + points, "ada", points));

        assertThat(awaitPoints(100)).isEqualTo(IntStream.range(0, 100).boxed().toList());
        assertThat(handled).map(Message::subject).containsOnly("ada");
    }

    @Test
    void a_message_that_does_not_fit_its_record_still_holds_up_its_subject() {
        var tidings = start(scores().ordered().concurrency(1));

        send(SHORT_FORM.formatted("e1", "ada", "1200.5"));
        send(SHORT_FORM.formatted("e2", "ada", 2));
        send(SHORT_FORM.formatted("e3", "grace", "1200.0"));

        assertThat(awaitPoints(1)).containsExactly(1200);
        assertThat(handled.getFirst().time()).isEqualTo(now);
        await().until(() -> tidings.deadLetters().discard(UnhandledFilter.ALL, "half a point") == 1);
        assertThat(awaitPoints(2)).containsExactly(1200, 2);
    }

    @Test
    void a_subject_that_tidings_could_not_publish_keeps_its_order_too() {
        start(scores().ordered());

        for (int points = 0; points < 2; points++) send(SHORT_FORM.formatted("e" + points, "a".repeat(300), points));

        awaitPoints(2);
        assertThat(handled.getFirst().subject())
                .isNotNull()
                .isEqualTo(handled.getLast().subject());
    }

    @Test
    void a_later_message_whose_id_is_its_subject_is_parked() {
        var tidings = start(scores());

        send(SHORT_FORM.formatted("ada", "ada", 1));
        awaitPoints(1);
        send(SHORT_FORM.formatted("ada", "ada", 2));

        await().untilAsserted(() -> assertThat(tidings.deadLetters().list(UnhandledFilter.ALL, 0, 10))
                .map(letter -> letter.failure().reason())
                .containsExactly("id-reused"));
    }

    @Test
    void a_type_that_only_a_later_version_knows_holds_up_its_subject() {
        start(scores().ordered().concurrency(1));

        send(SHORT_FORM.formatted("e1", "ada", 1).replace("user.scored", "user.banned"));
        send(SHORT_FORM.formatted("e2", "ada", 2));
        send(SHORT_FORM.formatted("e3", "grace", 3));

        assertThat(awaitPoints(1)).containsExactly(3);
    }

    @EventType("user.scored")
    record ById(@Subject UUID user, int points) {}

    @Test
    void an_unfit_message_holds_up_a_uuid_in_either_case() {
        var points = new CopyOnWriteArrayList<Integer>();
        start(Subscription.of("scores")
                .ordered()
                .concurrency(1)
                .on(ById.class, (message, tx) -> points.add(message.data().points())));
        var user = "0197ABCD-0000-7000-8000-00000000000A";

        send(SHORT_FORM.formatted("e1", user, "1.5"));
        send(SHORT_FORM.formatted("e2", user, 2));
        send(SHORT_FORM.formatted("e3", UUID.randomUUID(), 3));

        await().untilAsserted(() -> assertThat(points).containsExactly(3));
    }

    @Test
    void an_unfit_message_whose_subject_cannot_be_read_is_logged() {
        start(scores().ordered());

        send(SHORT_FORM.formatted("e1", "ada", "1.5").replace("\"user\":", "\"name\":"));

        await().untilAsserted(
                        () -> assertThat(warnings.lines()).anyMatch(line -> line.contains("holds up no later one")));
    }

    @Test
    void a_record_of_a_log_whose_key_is_not_its_subject_is_logged() {
        start(scores().ordered());

        send(
                SHORT_FORM.formatted("e1", "ada", 1),
                MessageProperties.none().headers(Map.of("tidings-position", "scores-0-0")));

        awaitPoints(1);
        assertThat(warnings.lines()).anyMatch(line -> line.contains("is not the subject in its data"));
    }

    @Test
    void one_place_for_id_and_subject_is_refused_unless_it_is_meant() {
        var same = scores().typeFrom(Place.constant("user.scored"))
                .idFrom(field("user"))
                .subjectFrom(field("user"));

        assertThatThrownBy(() -> start(same)).hasMessageContaining("id-is-subject");
        assertThat(start(same.idIsSubject()).troubles()).isEmpty();
    }

    private IncomingMessage overheard(Runnable publish) {
        var heard = new CompletableFuture<IncomingMessage>();
        try (var client = applications.broker().connect()) {
            client.start();
            client.declare(Topology.empty().bind("user.events", "#", "peer"))
                    .toCompletableFuture()
                    .join();
            client.consume("peer", 1, delivery -> heard.complete(delivery.message()));
            publish.run();
            await().until(heard::isDone);
        }
        return heard.join();
    }

    @Test
    void the_short_form_has_only_its_four_members_and_a_subscriber_with_tidings_loses_no_attribute() {
        var tidings = start(scores());
        var sent = new CompletableFuture<Message<UserScored>>();

        var wire = overheard(() -> tidings.inTransaction(tx -> sent.complete(
                tx.publish(new UserScored("ada", 7), PublishOptions.none().extension("tenant", "north")))));

        var body = JsonMapper.shared().readTree(wire.body());
        assertThat(body.propertyNames()).containsExactly("id", "timestamp", "type", "data");
        assertThat(Instant.parse(body.get("timestamp").asString()))
                .isEqualTo(sent.join().time());
        awaitPoints(1);
        assertThat(handled.getFirst()).isEqualTo(sent.join());

        send(SHORT_FORM.formatted("copied-headers", "grace", 8), wire.properties());
        assertThat(awaitPoints(2)).containsExactly(7, 8);
        assertThat(handled.getLast().id()).isEqualTo("copied-headers");
    }

    @Test
    void a_class_without_the_type_header_sends_none_and_is_still_read_by_it() {
        var read = new CopyOnWriteArrayList<Own>();
        var tidings = applications.start(application -> application
                .event(EventClass.of(Own.class, "user.scored").header("__TypeId__", ""))
                .subscribe(Subscription.of("own")
                        .typeFrom(header("__TypeId__"))
                        .atLeastOnce()
                        .on(Own.class, (message, tx) -> read.add(message.data()))));

        var wire = overheard(() -> tidings.publisher().publish(new Own("ada", 1)));
        send(
                "{\"user\":\"grace\",\"points\":2}",
                MessageProperties.none().headers(Map.of("__TypeId__", Own.class.getName())));

        assertThat(wire.properties().headers()).doesNotContainKey("__TypeId__");
        await().untilAsserted(() -> assertThat(read).containsExactlyInAnyOrder(new Own("ada", 1), new Own("grace", 2)));
    }
}
