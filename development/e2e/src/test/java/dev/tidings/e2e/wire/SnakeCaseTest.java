package dev.tidings.e2e.wire;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.Applications;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.json.MemberNames;
import dev.tidings.spi.MessageFormat;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A service with stored data switches to snake_case. */
class SnakeCaseTest {

    @EventType("guest.arrived")
    record GuestArrived(
            @Subject String guestId,
            @Personal(of = "guestId") @Nullable String fullName,
            Optional<ZonedDateTime> leavesAt) {}

    private static final GuestArrived ADA = new GuestArrived(
            "ada", "Ada Lovelace", Optional.of(ZonedDateTime.parse("2026-07-01T12:00+02:00[Europe/Berlin]")));

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final List<Message<GuestArrived>> handled = new CopyOnWriteArrayList<>();

    @Test
    void a_message_from_before_the_switch_keeps_its_optional_and_personal_values() throws Exception {
        var before = start(CloudEventsJson.format(), failing());
        before.inTransaction(tx -> tx.publish(ADA));
        await().until(() -> before.deadLetters().list(ALL, 0, 10).size() == 1);
        before.close();

        var after = start(snakeCase(), noting());
        after.deadLetters()
                .replay(after.deadLetters().list(ALL, 0, 10).getFirst().id());
        after.inTransaction(tx -> tx.publish(ADA));

        await().until(() -> handled.size() == 2);
        assertThat(handled).extracting(Message::data).containsOnly(ADA);
        assertThat(handled).extracting(Message::subject).containsOnly("ada");
    }

    @Test
    void a_stream_has_events_in_both_spellings() {
        var stream = StreamId.of("guest", "ada");
        var before = start(CloudEventsJson.format(), noting());
        before.inTransaction(tx -> before.events().append(tx, stream, ExpectedVersion.any(), List.of(ADA)));
        before.close();

        var after = start(snakeCase(), noting());
        after.inTransaction(tx -> after.events().append(tx, stream, ExpectedVersion.any(), List.of(ADA)));

        assertThat(after.events().read(stream, 0, 10))
                .<Object>extracting(event -> event.message().data())
                .containsExactly(ADA, ADA);
    }

    private static MessageFormat snakeCase() {
        // snippet: snake-case
        var format = CloudEventsJson.with(MemberNames.SNAKE_CASE.mapper(), Limits.DEFAULT);
        // end
        return format;
    }

    private Subscription noting() {
        return Subscription.of("desk.queue").on(GuestArrived.class, (message, tx) -> handled.add(message));
    }

    private static Subscription failing() {
        return Subscription.of("desk.queue")
                .on(GuestArrived.class, (message, tx) -> {
                    throw new IllegalStateException("the desk is closed");
                })
                .deadLetterOn(IllegalStateException.class);
    }

    private Tidings start(MessageFormat format, Subscription subscription) {
        return applications.start(builder -> builder.format(format)
                .store(store)
                .masterKeys(Base64.getEncoder().encodeToString(new byte[32]))
                .subscribe(subscription));
    }
}
