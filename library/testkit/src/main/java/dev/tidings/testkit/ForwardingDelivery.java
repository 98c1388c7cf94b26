package dev.tidings.testkit;

import static java.util.Objects.requireNonNull;

import dev.tidings.spi.Delivery;
import dev.tidings.spi.IncomingMessage;

/**
 * A delivery that passes every call on to another one. A test overrides the methods that it changes. As thread-safe as
 * the other delivery.
 */
public abstract class ForwardingDelivery implements Delivery {

    private final Delivery delivery;

    protected ForwardingDelivery(Delivery delivery) {
        this.delivery = requireNonNull(delivery, "delivery");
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
        return delivery.open();
    }

    @Override
    public void ack() {
        delivery.ack();
    }

    @Override
    public void requeue() {
        delivery.requeue();
    }
}
