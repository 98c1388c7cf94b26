package dev.tidings.internal.deadletter;

import static java.util.Objects.requireNonNull;

import dev.tidings.MessageProperties;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.DeadLetterGroup;
import dev.tidings.deadletter.KeptMessage;
import dev.tidings.deadletter.LastFailure;
import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.WaitingMessage;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The records behind the public views of failed messages. Stores create them. The API has interfaces only, so that
 * these records can get more components.
 */
public final class UnhandledViews {

    private UnhandledViews() {}

    public record DeadLetterRow(
            long id,
            KeptMessage message,
            LastFailure failure,
            int attempts,
            int replays,
            boolean blocks,
            @Nullable Discard discarded)
            implements DeadLetter {

        public DeadLetterRow {
            requireNonNull(message, "message");
            requireNonNull(failure, "failure");
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // it goes from the row to the printer
    public record ContentRow(
            DeadLetter letter,
            MessageProperties properties,
            byte[] body,
            byte @Nullable [] edited,
            @Nullable String stack)
            implements DeadLetter.Content {}

    public record GroupRow(
            String queue,
            @Nullable String type,
            String reason,
            @Nullable String exception,
            long count,
            Instant oldest,
            Instant newest)
            implements DeadLetterGroup {}

    public record MessageRow(
            String queue,
            String exchange,
            String routingKey,
            @Nullable String source,
            @Nullable String id,
            @Nullable String type,
            @Nullable String subject,
            @Nullable String correlationId)
            implements KeptMessage {

        public MessageRow {
            requireNonNull(queue, "queue");
            requireNonNull(exchange, "exchange");
            requireNonNull(routingKey, "routingKey");
        }
    }

    public record FailureRow(
            String reason, String detail, @Nullable String exception, Instant first, Instant last)
            implements LastFailure {

        public FailureRow {
            requireNonNull(reason, "reason");
            requireNonNull(detail, "detail");
            requireNonNull(first, "first");
            requireNonNull(last, "last");
        }
    }

    public record WaitingRow(
            long id,
            KeptMessage message,
            State state,
            @Nullable Instant dueAt,
            int attempts,
            @Nullable LastFailure failure)
            implements WaitingMessage {

        public WaitingRow {
            requireNonNull(message, "message");
            requireNonNull(state, "state");
        }
    }

    public record RetriesStatus(
            long waiting,
            long underWay,
            long behind,
            long stuck,
            long suspect,
            @Nullable Duration oldest) implements Retries.Status {}
}
