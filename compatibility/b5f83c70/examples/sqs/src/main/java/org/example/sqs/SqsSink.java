package org.example.sqs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.EventRefusedException;
import dev.tidings.ForwardedEvent;
import dev.tidings.Sink;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.model.InvalidMessageContentsException;

/** Sends each event to a FIFO queue. */
public record SqsSink(SqsAsyncClient sqs, String queueUrl) implements Sink {

    @Override
    public CompletionStage<Void> send(ForwardedEvent event) {
        return sqs.sendMessage(request -> request.queueUrl(queueUrl)
                        .messageBody(event.cloudEvent())
                        .messageGroupId(fitting(event.key()))
                        .messageDeduplicationId(fitting(event.message().source() + "/" + event.id())))
                .thenAccept(response -> {})
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure.getCause() instanceof InvalidMessageContentsException invalid
                                ? new EventRefusedException(invalid.toString())
                                : failure));
    }

    /** SQS takes up to 128 visible ASCII characters. */
    private static String fitting(String text) {
        return text.matches("[!-~]{1,128}")
                ? text
                : UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }
}
