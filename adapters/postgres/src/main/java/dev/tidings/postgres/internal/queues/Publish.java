package dev.tidings.postgres.internal.queues;

import dev.tidings.internal.publish.Copy;
import dev.tidings.postgres.internal.jdbc.StoredProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.sql.SQLDataException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One publish, from its call to its verdict.
 *
 * @param routing the answer of the statement that matches it with the bindings
 * @param handed its deliveries from memory; complete before that statement
 */
record Publish(
        OutgoingMessage message,
        String properties,
        long since,
        CompletableFuture<PublishOutcome> routing,
        List<HandedDelivery> handed) {

    static Publish of(OutgoingMessage message) throws SQLDataException {
        var properties = StoredProperties.write(message.properties());
        return new Publish(message, properties, System.nanoTime(), new CompletableFuture<>(), new ArrayList<>());
    }

    boolean isFirstCopy() {
        return Copy.FIRST.marks(message.properties());
    }

    long bytes() {
        return (long) message.body().length + properties.length();
    }

    /** Returns the message as its row would give it. */
    IncomingMessage arrivingAt(BrokerConsumer consumer) {
        var read = isFirstCopy() ? message.properties() : StoredProperties.read(properties); // Tidings sets only texts
        return new IncomingMessage(consumer.name(), message.exchange(), message.routingKey(), read, message.body());
    }

    CompletionStage<PublishOutcome> verdict() {
        return routing.thenCompose(outcome -> {
            var verdict = CompletableFuture.completedFuture(outcome);
            for (var each : handed)
                verdict = verdict.thenCombine(each.isSafe(), (soFar, isSafe) -> isSafe ? soFar : unknown());
            return verdict;
        });
    }

    PublishOutcome unknown() {
        return new PublishOutcome.Unknown(Duration.ofNanos(System.nanoTime() - since));
    }
}
