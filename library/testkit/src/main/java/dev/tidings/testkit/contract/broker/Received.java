package dev.tidings.testkit.contract.broker;

import dev.tidings.spi.Delivery;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The deliveries to one consumer, in order. Acked at once or left to the test. */
public final class Received implements Consumer<Delivery> {

    private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
    private final boolean ackAtOnce;

    private Received(boolean ackAtOnce) {
        this.ackAtOnce = ackAtOnce;
    }

    public static Received unsettled() {
        return new Received(false);
    }

    static Received acked() {
        return new Received(true);
    }

    @Override
    public void accept(Delivery delivery) {
        deliveries.add(delivery);
        if (ackAtOnce) delivery.ack();
    }

    int count() {
        return deliveries.size();
    }

    Delivery get(int index) {
        return deliveries.get(index);
    }

    Delivery last() {
        return deliveries.getLast();
    }

    public List<String> texts() {
        return deliveries.stream().map(Received::text).toList();
    }

    static String text(Delivery delivery) {
        return new String(delivery.message().body(), StandardCharsets.UTF_8);
    }
}
