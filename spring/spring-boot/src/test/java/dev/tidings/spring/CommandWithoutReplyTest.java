package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ConfigurationException;
import dev.tidings.Publisher;
import dev.tidings.Requester;
import dev.tidings.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Commands whose reply is no message type, with Actuator and {@code tidings-contracts} on the class path. */
class CommandWithoutReplyTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @CommandType("crane.lift")
    record Lift(String cargo) implements Command<Void> {}

    @CommandType("crane.weigh")
    record Weigh(String cargo) implements Command<Long> {}

    @CommandType("crane.list")
    record ListCargo(String ship) implements Command<List<String>> {}

    interface CraneCommand extends Command<Void> {}

    @CommandType("crane.lower")
    record Lower(String cargo) implements CraneCommand {}

    @Test
    void their_handlers_start_and_appear_in_the_asyncapi_document() {
        var handled = new CopyOnWriteArrayList<Object>();
        var crane = Subscription.of("crane.queue");
        for (var type : List.of(Lift.class, Weigh.class, ListCargo.class, Lower.class))
            crane = crane.on(type, (message, tx) -> handled.add(message.data()));
        var subscription = crane;

        harbour.application().withBean(Subscription.class, () -> subscription).run(context -> {
            context.getBean(Publisher.class).send(new Lift("tea"));

            await().until(() -> handled.contains(new Lift("tea")));
            var endpoint = context.getBean(AsyncApiEndpoint.class);
            assertThat(List.of(endpoint.document(), endpoint.page()))
                    .allSatisfy(text ->
                            assertThat(text).contains("crane.lift", "crane.weigh", "crane.list", "crane.lower"));
        });
    }

    @Test
    void a_place_that_needs_the_reply_says_so() {
        assertThatThrownBy(() -> Subscription.of("crane.queue").answer(Lift.class, (message, tx) -> {
                    throw new AssertionError();
                }))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("Command<Void>", "@Subscribe", "@ReplyType");
        harbour.application()
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(Requester.class).request(new Lift("tea"), Duration.ofDays(1)))
                        .hasMessageContainingAll("Command<Void>", "@ReplyType"));
    }
}
