package dev.tidings.spring.test.club;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Correlation;
import dev.tidings.MessageProperties;
import dev.tidings.PublishOptions;
import dev.tidings.Requester;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import dev.tidings.spring.test.WelcomeCopy;
import dev.tidings.spring.test.club.Club.CardPrinted;
import dev.tidings.spring.test.club.Club.ChargeFee;
import dev.tidings.spring.test.club.Club.Charged;
import dev.tidings.spring.test.club.Club.Echo;
import dev.tidings.spring.test.club.Club.Lapsed;
import dev.tidings.spring.test.club.Club.MemberJoined;
import dev.tidings.spring.test.club.Club.ParcelSent;
import dev.tidings.spring.test.club.Club.PrintCard;
import dev.tidings.spring.test.club.Club.RefundFee;
import dev.tidings.spring.test.club.Club.Refunded;
import dev.tidings.spring.test.club.Club.RenewalAsked;
import dev.tidings.spring.test.club.Club.UserCreated;
import dev.tidings.spring.test.club.Club.UserMoved;
import dev.tidings.spring.test.club.Club.VisitCounted;
import dev.tidings.spring.test.club.Club.Visited;
import dev.tidings.spring.test.club.Club.WelcomeSent;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@AutoConfigureTidings
@Tag("faults")
class TestMessagesTest {

    /** The same in all tests, so that a leftover of one would disturb the next. */
    private static final UUID ADA = UUID.fromString("00000000-0000-4000-8000-000000000001");

    @Autowired
    TestMessages messages;

    @Autowired
    Tidings tidings;

    @Autowired
    MailServer mail;

    @BeforeEach
    @AfterEach
    void resetMail() {
        mail.reset();
    }

    @Test
    void messages_of_many_subjects_are_listed_in_the_order_of_the_calls(@Autowired Members members) {
        var names = IntStream.range(0, 40).mapToObj(i -> "member " + i).toList();

        tidings.inTransaction(tx -> names.forEach(members::join));

        assertThat(messages.published(MemberJoined.class))
                .extracting(MemberJoined::name)
                .isEqualTo(names);
    }

    @Test
    void a_rolled_back_transaction_publishes_nothing(@Autowired Members members) {
        assertThatIllegalArgumentException().isThrownBy(() -> members.join(""));

        assertThat(messages.published()).isEmpty();
    }

    @Test
    void a_published_message_has_its_attributes() {
        var created = messages.deliver(
                new UserCreated(ADA, "Ada"), PublishOptions.none().correlation(Correlation.of("request-7")));

        assertThat(messages.publishedMessages(WelcomeSent.class))
                .singleElement()
                .satisfies(sent -> {
                    assertThat(sent.correlationId()).isEqualTo("request-7");
                    assertThat(sent.causationId()).isEqualTo(created.id());
                });
    }

    @Test
    void a_retry_waits_for_the_test_however_short_its_delay() {
        mail.stop();
        messages.deliver(new UserMoved(ADA, "London"));
        assertThatThrownBy(messages::awaitHandled)
                .hasMessageContainingAll("user.moved", "club.parcels.queue", "waits for makeDue()");

        messages.awaitHandled();
        assertThat(mail.attempts()).hasSize(1);

        messages.makeDue();
        assertThatThrownBy(messages::published)
                .hasMessageContaining("is a dead letter: handler-failed")
                .hasCauseInstanceOf(MailServer.Down.class);
        assertThat(mail.attempts()).hasSize(2);
    }

    @Test
    void each_failure_brings_its_own_exception() {
        mail.stop();
        messages.deliver(new UserCreated(ADA, "Ada"));
        messages.deliver(new UserCreated(UUID.randomUUID(), "Grace"));

        assertThatThrownBy(messages::awaitHandled)
                .satisfies(error -> assertThat(List.of(error.getCause(), error.getSuppressed()[0]))
                        .extracting(Throwable::getMessage)
                        .containsExactlyInAnyOrder("no mail to Ada", "no mail to Grace"));
    }

    @Test
    void a_message_behind_a_failed_one_follows_its_retry() {
        mail.stop();
        messages.deliver(new UserMoved(ADA, "London"));
        messages.deliver(new UserMoved(ADA, "Paris"));
        assertThatThrownBy(messages::awaitHandled).hasMessageContaining("waits behind a failed message");

        mail.start();
        messages.makeDue();

        assertThat(messages.published()).containsExactly(new ParcelSent(ADA, "London"), new ParcelSent(ADA, "Paris"));
    }

    @Test
    void a_duplicate_with_personal_data_takes_effect_once() {
        messages.deliverAgain(messages.deliver(new UserMoved(ADA, "London")));

        assertThat(messages.published()).containsExactly(new ParcelSent(ADA, "London"));
    }

    @Test
    void unreadable_bytes_are_reported_as_a_dead_letter() {
        messages.deliverRaw(
                new OutgoingMessage("user.events", "user.created", MessageProperties.none(), "{".getBytes(UTF_8)));

        assertThatThrownBy(messages::awaitHandled)
                .hasMessageContaining("in club.welcome.queue is a dead letter: malformed");
    }

    @Test
    void scheduled_messages_leave_in_the_order_of_their_times() {
        tidings.inTransaction(tx -> {
            tx.schedule(Duration.ofDays(7), new MemberJoined(ADA, "last"));
            tx.schedule(Duration.ofDays(1), new MemberJoined(ADA, "later"));
            tx.publish(new MemberJoined(ADA, "now"));
        });
        assertThat(messages.published()).hasSize(1);

        messages.makeDue();

        assertThat(messages.published(MemberJoined.class))
                .extracting(MemberJoined::name)
                .containsExactly("now", "later", "last");
    }

    @Test
    void a_message_scheduled_for_the_application_reaches_its_handler() {
        tidings.inTransaction(tx -> {
            tx.schedule(Duration.ofDays(31), new UserMoved(ADA, "Paris"));
            tx.schedule(Duration.ofDays(30), new UserMoved(ADA, "London"));
        });

        messages.makeDue();

        messages.awaitHandled();
        assertThat(mail.attempts()).containsExactly("London", "Paris");
    }

    @Test
    void a_saga_reaches_its_deadline_after_the_timeouts_before_it() {
        messages.deliver(new RenewalAsked(ADA));

        for (int i = 0; i < 5; i++) messages.makeDue();
        messages.reply(new RefundFee(ADA), new Refunded());

        var charge = new ChargeFee(ADA);
        assertThat(messages.published())
                .containsExactly(
                        charge, charge, charge, new RefundFee(ADA), new Lapsed(ADA, "its deadline has passed"));
    }

    @Test
    void a_stuck_saga_is_reported() {
        messages.deliver(new RenewalAsked(ADA));

        for (int i = 0; i < 7; i++) messages.makeDue();

        assertThatThrownBy(messages::awaitHandled).hasMessageContaining("saga renewal " + ADA + " is stuck");
    }

    @Test
    void a_request_gets_the_reply_of_the_test(@Autowired Requester requester) {
        var reply = CompletableFuture.supplyAsync(() -> requester.request(new ChargeFee(ADA), Duration.ofHours(1)));

        messages.reply(new ChargeFee(ADA), new Charged());

        assertThat(reply.join()).isEqualTo(new Charged());
    }

    @Test
    void the_reply_to_a_delivered_command_is_published() {
        messages.deliver(new PrintCard("Ada"));

        assertThat(messages.published()).containsExactly(new CardPrinted("Ada"));
    }

    @Test
    void a_projection_has_applied_all_events() {
        append(new Visited("Ada"));
        append(new MemberJoined(ADA, "an event without a handler"));

        assertThat(messages.published(VisitCounted.class)).containsExactly(new VisitCounted("Ada"));
    }

    @RepeatedTest(2)
    void a_parked_stream_is_reported_and_is_gone_in_the_next_test() {
        append(new Visited("Ada"));
        assertThat(messages.published(VisitCounted.class)).hasSize(1);

        mail.stop();
        append(new Visited("Ada"));

        assertThatThrownBy(messages::awaitHandled)
                .hasMessageContaining("has parked member ada at version 2")
                .hasCauseInstanceOf(MailServer.Down.class);
    }

    @RepeatedTest(2)
    void a_pause_is_reported_and_is_gone_in_the_next_test(@Autowired Broker broker) {
        messages.deliver(new UserCreated(ADA, "Ada"));
        assertThat(messages.published()).hasSize(1);

        tidings.pauses().pause(Welcomes.QUEUE, "a test");
        await().until(() ->
                broker.depths(List.of(Welcomes.QUEUE)).get(Welcomes.QUEUE).consumers() == 0);
        messages.deliver(new UserCreated(ADA, "Ada"));

        assertThatThrownBy(messages::awaitHandled).hasMessageContaining("the subscription is paused");
    }

    @RepeatedTest(2)
    void a_test_sees_nothing_of_the_one_before() {
        messages.makeDue();
        assertThat(messages.published()).isEmpty();
        assertThat(tidings.deadLetters().count(UnhandledFilter.ALL)).isZero();
        assertThat(tidings.events().read(StreamId.of("member", "ada"), 0, 10)).isEmpty();

        messages.deliver(new UserCreated(ADA, "Ada"), PublishOptions.none().id("the-same-id"));
        messages.deliver(new RenewalAsked(ADA));
        assertThat(messages.published()).containsExactlyInAnyOrder(new WelcomeSent(ADA), new ChargeFee(ADA));

        append(new Visited("Ada"));
        messages.deliverRaw(new OutgoingMessage("", Welcomes.QUEUE, MessageProperties.none(), new byte[0]));
        messages.deliver(new Echo()); // never ends by itself
    }

    @Test
    void another_class_for_a_published_type_is_refused() {
        messages.deliver(new UserCreated(ADA, "Ada"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> messages.published(WelcomeCopy.class))
                .withMessageContaining("Club$WelcomeSent");
    }

    private void append(Record event) {
        tidings.inTransaction(
                tx -> tidings.events().append(tx, StreamId.of("member", "ada"), ExpectedVersion.any(), List.of(event)));
    }
}
