package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.NotPublishedException;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.UnconfirmedException;
import dev.tidings.UnroutableException;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Errors of a publisher without a subscriber or without a broker. */
class PublishingTest {

    @RegisterExtension
    final Applications applications = new Applications();

    @CommandType("inventory.reserve")
    record Reserve(String orderId) implements Command<Void> {}

    @Test
    void an_event_needs_no_subscriber_but_a_command_does() {
        var tidings = applications.start(application -> application.types(UserCreated.class, Reserve.class));

        tidings.publisher().publish(new UserCreated("u1", "ada@example.org"));

        assertThatThrownBy(() -> tidings.publisher().send(new Reserve("o1")))
                .isInstanceOf(UnroutableException.class)
                .hasMessageContaining("inventory.commands");
    }

    @Test
    void a_publish_during_an_outage_fails_at_once() {
        var tidings = applications.start(application -> application.types(UserCreated.class));
        applications.broker().stop();

        assertThatThrownBy(() -> tidings.publisher().publish(new UserCreated("u1", "ada@example.org")))
                .isInstanceOf(NotPublishedException.class)
                .hasMessageContaining("user.created id=");
        assertThatThrownBy(() -> tidings.publisher()
                        .publishAll(List.of(
                                new UserCreated("u1", "ada@example.org"), new UserCreated("u2", "bob@example.org"))))
                .isInstanceOf(NotPublishedException.class);
    }

    @Test
    void a_batch_that_left_in_part_is_unconfirmed() {
        var broker = new ForwardingBroker(applications.broker().connect()) {
            private int published;

            @Override
            public CompletionStage<PublishOutcome> publish(
                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                return ++published == 2
                        ? CompletableFuture.completedStage(new PublishOutcome.NotSent("the connection was lost"))
                        : super.publish(message, key, mustRoute);
            }
        };
        var tidings =
                applications.start(application -> application.broker(broker).types(UserCreated.class));

        assertThatThrownBy(() -> tidings.publisher()
                        .publishAll(List.of(
                                new UserCreated("u1", "ada@example.org"), new UserCreated("u2", "bob@example.org"))))
                .isInstanceOf(UnconfirmedException.class)
                .hasMessageContaining("1 of 2 messages")
                .hasMessageContaining("the connection was lost");
    }

    @EventType(value = "user.audited", subscribers = EventType.Subscribers.REQUIRED)
    record UserAudited(String userId) {}

    /** The other event has left, so a caller must not publish both again under new ids. */
    @Test
    void a_batch_with_one_unroutable_event_is_unconfirmed() {
        var tidings = applications.start(application -> application.types(UserCreated.class, UserAudited.class));

        assertThatThrownBy(() -> tidings.publisher()
                        .publishAll(List.<Record>of(new UserAudited("u1"), new UserCreated("u1", "ada@example.org"))))
                .isInstanceOf(UnconfirmedException.class)
                .hasMessageContaining("no queue is bound");
    }

    @Test
    void a_message_that_nobody_could_read_is_refused() {
        var handled = new LinkedBlockingQueue<String>();
        var tidings = applications.start(application -> application.subscribe(Subscription.of(QUEUE)
                .on(
                        UserCreated.class,
                        (message, tx) -> handled.add(message.data().userId()))));
        var publisher = tidings.publisher();
        var event = new UserCreated("u1", "ada@example.org");
        var options = PublishOptions.none();

        assertRefused("the subject", () -> publisher.publish(new UserCreated("", "ada@example.org")));
        assertRefused("the subject", () -> publisher.publish(event, options.subject("a\r\nb")));
        assertRefused("the time", () -> publisher.publish(event, options.time(Instant.MAX)));
        assertRefused("the extension tenant", () -> publisher.publish(event, options.extension("tenant", "a\nb")));
        assertRefused("the body", () -> publisher.publish(new UserCreated("u1", "a".repeat(2 << 20))));
        publisher.publish(new UserCreated("good", "ada@example.org"));

        assertThat(take(handled)).isEqualTo("good");
        assertThat(applications.deadLetters()).isEmpty();
    }

    private static void assertRefused(String attribute, ThrowingCallable publishing) {
        assertThatIllegalArgumentException()
                .isThrownBy(publishing)
                .withMessageStartingWith("user.created")
                .withMessageContaining(attribute)
                .withMessageNotContaining("aaaa");
    }
}
