package dev.tidings.benchmarks.contender;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.URI;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Tidings through its public interfaces, with events as JSON. */
public final class TidingsContender implements Contender {

    private static final int CONCURRENCY = Load.IN_FLIGHT / 2;
    static final int SUBJECTS = 10_000;

    /** Together with data and envelope, it gives a body of {@link Load#BODY_BYTES}, sometimes a digit more or less. */
    static final String FILLER = "x".repeat(534);

    private final URI broker;
    private final Tidings publishing;

    private TidingsContender(URI broker) {
        this.broker = broker;
        this.publishing = builder().types(Measured.class).build();
    }

    public static TidingsContender at(URI broker) {
        var contender = new TidingsContender(broker);
        contender.publishing.start();
        return contender;
    }

    @Override
    public void publish(Pace pace, Tally tally) throws Exception {
        try (var callers = new Callers()) {
            tally.begin();
            publishUntil(pace.endsAt(), callers, tally);
        }
    }

    /** Starts as many callers as messages may be in flight. Each waits for its confirm. */
    private void publishUntil(long end, Callers callers, Tally tally) {
        for (int i = 0; i < Load.IN_FLIGHT; i++)
            callers.start(() -> {
                while (System.nanoTime() < end) publish(System.nanoTime(), tally);
            });
    }

    private void publish(long sentAt, Tally tally) {
        publishing.publisher().publish(event(sentAt));
        tally.done(sentAt);
    }

    public static Measured event(long sentAt) {
        var order = new UUID(0x018f5a3e00007000L, ThreadLocalRandom.current().nextLong(SUBJECTS));
        return new Measured(order, sentAt, FILLER);
    }

    @Override
    public Consuming consume(Tally tally) {
        var consuming = builder()
                .subscribe(Subscription.of(Load.QUEUE)
                        .on(
                                Measured.class,
                                (message, tx) -> tally.done(message.data().sentAt()))
                        .concurrency(CONCURRENCY))
                .build();
        consuming.start();
        return consuming::close;
    }

    private Tidings.Builder builder() {
        return Instruments.on(Tidings.builder())
                .source("urn:tidings:benchmarks")
                .broker(RabbitBroker.builder(broker)
                        .maxInFlight(Load.IN_FLIGHT)
                        .confirmTimeout(Load.PATIENCE) // on a busy machine, confirms come late
                        .build())
                .format(CloudEventsJson.format());
    }

    @Override
    public String publishing() {
        return Load.IN_FLIGHT + " virtual threads, each publishes a record and waits for its confirm";
    }

    @Override
    public String consuming() {
        return "concurrency " + CONCURRENCY + ", handlers get the record";
    }

    @Override
    public void close() {
        publishing.close();
    }
}
