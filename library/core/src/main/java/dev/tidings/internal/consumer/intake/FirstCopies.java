package dev.tidings.internal.consumer.intake;

import dev.tidings.Message;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.spi.Environment;
import java.util.concurrent.atomic.AtomicLongArray;

/** Tells the deliveries of one queue that the inbox cannot know yet, and that need no lookup (ADR 43). Thread-safe. */
final class FirstCopies {

    /** After its reservation, a relay may have sent the message too. Two clocks may differ by the rest. */
    private static final long YOUNG_MILLIS = 1_000;

    private static final int SLOTS = 1_024;

    private final Environment environment;

    /** When this instance last had a message, by the hash of its id. A collision costs a lookup. */
    private final AtomicLongArray seenAt = new AtomicLongArray(SLOTS);

    FirstCopies(Environment environment) {
        this.environment = environment;
    }

    /** Call it in the message's turn. Other programs may copy a message with its mark, so the mark alone is not enough. */
    boolean isFirst(InboundMessage inbound, Message<?> message) {
        var properties = inbound.incoming().properties();
        var id = message.id();
        if (!Copy.FIRST.marks(properties) || inbound.redelivered() || !id.equals(properties.messageId())) return false;
        var born = TimeOrderedIds.timeOf(id);
        return born != null
                && Math.abs(environment.now().toEpochMilli() - born.toEpochMilli()) < YOUNG_MILLIS
                && seenAt.get(slotOf(id)) < born.toEpochMilli();
    }

    /** Notes that a message may have taken effect, or may be stored. The publisher's clock may be ahead. */
    void saw(Message<?> message) {
        var born = TimeOrderedIds.timeOf(message.id());
        long now = environment.now().toEpochMilli();
        if (born != null)
            seenAt.accumulateAndGet(
                    slotOf(message.id()), Math.clamp(born.toEpochMilli(), now, now + 2 * YOUNG_MILLIS), Math::max);
    }

    private static int slotOf(String id) {
        return Math.floorMod(id.hashCode(), SLOTS);
    }
}
