package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Ordering;
import dev.tidings.internal.consumer.intake.Deduplication;
import dev.tidings.internal.handler.Bookkeeper;
import org.jspecify.annotations.Nullable;

/** All that differs between the kinds of queue. {@code ConsumerFactory} chooses one for each queue. */
public record QueueKind(Deduplication deduplication, Rules rules) {

    /** When and how messages are handled. The defaults are those for the application's handlers. Thread-safe. */
    public interface Rules {

        Rules USUAL = new Rules() {};

        /**
         * Returns why this instance must leave the queue to others, or null. The consumer asks before each delivery that
         * it handles alone, and pauses while there is a reason.
         *
         * @throws dev.tidings.UnavailableException if the database does not answer
         */
        default @Nullable String whyStandBack() {
            return null;
        }

        default DeliveryOrder orderOf(SubjectLines.Parts parts) {
            return parts.order().ordering() == Ordering.NONE
                    ? new DeliveryOrder.Any(parts.workers())
                    : new SubjectLines(parts);
        }

        /** @param size the most messages in one transaction */
        default BatchRunner batchesOf(int size, Pipeline pipeline) {
            return new BatchRunner(size, pipeline, any -> "", Batch.OfApplication::new);
        }

        /** Returns whether a tick waits for the other ticks of its name. */
        default boolean keepsTicksApart() {
            return true;
        }

        /** Returns the handler for a type without a class, or null. It gets the message without its data. */
        default @Nullable Bookkeeper keeperOfUnknown(String type) {
            return null;
        }
    }
}
