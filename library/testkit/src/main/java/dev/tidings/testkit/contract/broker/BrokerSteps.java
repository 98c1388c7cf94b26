package dev.tidings.testkit.contract.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.BrokerStatus;
import dev.tidings.MessageProperties;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.Patience;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Assumptions;

/** Shared steps of the broker's contract. */
public final class BrokerSteps {

    private BrokerSteps() {}

    public static Broker started(BrokerFixture fixture) {
        var broker = fixture.connect();
        broker.start();
        eventually().until(() -> broker.status() instanceof BrokerStatus.Connected);
        return broker;
    }

    public static void declared(Broker broker, Topology topology) {
        eventually().until(broker.declare(topology).toCompletableFuture()::isDone);
        assertThat(broker.declare(topology).toCompletableFuture()).isNotCompletedExceptionally();
    }

    /** Polls often to keep the suite fast. The long timeout allows for slow machines. */
    public static ConditionFactory eventually() {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(Patience.OF_CONTRACTS);
    }

    static void publishText(Broker broker, Names names, String text) {
        assertThat(outcome(broker.publish(names.message(text), null, true)))
                .as(text)
                .isEqualTo(confirmed());
    }

    /** Publishes with the same id until the broker confirms, as the relay does. */
    static CompletionStage<PublishOutcome> publishAgainUntilTaken(Broker broker, OutgoingMessage message) {
        var verdict = broker.publish(message, null, true);
        while (!(outcome(verdict) instanceof PublishOutcome.Confirmed)) {
            eventually().until(() -> broker.status() instanceof BrokerStatus.Connected);
            verdict = broker.publish(message, null, true);
        }
        return verdict;
    }

    static PublishOutcome outcome(CompletionStage<PublishOutcome> verdict) {
        return assertThat(verdict).succeedsWithin(Patience.OF_CONTRACTS).actual();
    }

    static PublishOutcome confirmed() {
        return new PublishOutcome.Confirmed();
    }

    public static OutgoingMessage message(String exchange, String key, String text) {
        var properties = MessageProperties.none().messageId(text);
        return new OutgoingMessage(exchange, key, properties, text.getBytes(UTF_8));
    }

    /** Skips a case, with its reason, unless the broker declares the capability. */
    static void assume(BrokerFixture fixture, Broker.Capability needed) {
        try (var broker = fixture.connect()) {
            Assumptions.assumeTrue(broker.capabilities().contains(needed), "the broker does not declare " + needed);
        }
    }
}
