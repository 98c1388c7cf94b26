package dev.tidings.internal.saga;

import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.internal.context.WithoutContext;
import dev.tidings.internal.publish.ReturnAddress;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A message about a wait that a saga's service sends to itself. The tables decide, so a duplicate changes nothing. */
sealed interface WaitSignal extends WithoutContext {

    /** To the queue for replies: an event is kept for the step in the return address. */
    @ReplyType("tidings.saga-event")
    record Look() implements WaitSignal {}

    /** To the queue for events: the next page of waits must learn of an event. For an empty key, see {@link EventShelf}. */
    @ReplyType("tidings.saga-event-spread")
    record Spread(String step, String key, @Nullable UUID after) implements WaitSignal {}

    /** To the queue for events, and from there to that for replies, so that it comes after all that waits in both. */
    @ReplyType("tidings.saga-wait-timeout")
    record TimeIsUp(UUID saga, int version, String step, SagaTimeout timeout) implements WaitSignal {}

    static PublishOptions toQueue(String queue) {
        return PublishOptions.none().extension(ReturnAddress.QUEUE, queue);
    }

    static PublishOptions toStep(String name, int version, UUID saga, String step) {
        return new ReturnAddress(SagaQueues.replies(name, version), saga.toString(), step, 0, false, 0)
                .onto(PublishOptions.none());
    }
}
