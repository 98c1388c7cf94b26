package dev.tidings.internal.change;

import dev.tidings.spi.Delivery;
import dev.tidings.spi.IncomingMessage;
import java.util.concurrent.atomic.AtomicInteger;

/** A delivery that several heirs handle. The broker gets its ack when each of them has sent one. Thread-safe. */
final class SharedDelivery implements Delivery {

    private final Delivery delivery;
    private final AtomicInteger missingAcks;

    SharedDelivery(Delivery delivery, int heirs) {
        this.delivery = delivery;
        this.missingAcks = new AtomicInteger(heirs);
    }

    /** Returns the view of one heir, whose repeated acks count once. */
    Delivery forOne() {
        return new SharedDelivery(this, 1);
    }

    @Override
    public IncomingMessage message() {
        return delivery.message();
    }

    @Override
    public boolean redelivered() {
        return delivery.redelivered();
    }

    @Override
    public boolean open() {
        return missingAcks.get() > 0 && delivery.open();
    }

    @Override
    public void ack() {
        if (missingAcks.decrementAndGet() == 0) delivery.ack();
    }

    @Override
    public void requeue() {
        delivery.requeue();
    }
}
