package dev.tidings.rabbitmq;

import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.IncomingMessage;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A delivery that can only be settled on its own channel. After the channel has closed, settling does nothing, because
 * the same tag means another message on the next channel.
 */
final class ChannelDelivery implements Delivery {

    private static final Logger log = LoggerFactory.getLogger(ChannelDelivery.class);

    private final Channel channel;
    private final Acks acks;
    private final Acks.Tag tag;
    private final IncomingMessage message;
    private final boolean redelivered;
    private final AtomicBoolean settled = new AtomicBoolean();

    ChannelDelivery(Channel channel, Acks acks, Acks.Tag tag, IncomingMessage message, boolean redelivered) {
        this.channel = channel;
        this.acks = acks;
        this.tag = tag;
        this.message = message;
        this.redelivered = redelivered;
    }

    @Override
    public IncomingMessage message() {
        return message;
    }

    @Override
    public boolean redelivered() {
        return redelivered;
    }

    @Override
    public boolean open() {
        return channel.isOpen();
    }

    @Override
    public void ack() {
        settle(() -> acks.ack(tag));
    }

    @Override
    public void requeue() {
        settle(() -> acks.requeue(tag));
    }

    private void settle(Settlement settlement) {
        if (!settled.compareAndSet(false, true)) return;
        try {
            settlement.send();
        } catch (IOException | AlreadyClosedException e) {
            log.debug("message not settled, the broker delivers it again: {} reason={}", message, Reason.of(e));
        }
    }

    private interface Settlement {
        void send() throws IOException;
    }
}
