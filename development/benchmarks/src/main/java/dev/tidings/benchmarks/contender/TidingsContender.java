package dev.tidings.benchmarks.contender;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.URI;
import java.util.Collections;
import java.util.UUID;

/** Tidings through its public interfaces, with events as JSON. */
public final class TidingsContender implements Contender {

    /** Number of handlers that wait at the same time. */
    public static final int WAITING = 10_000;

    /** Waiting time of each handler. */
    private static final long WAIT_MILLIS = 1_000;

    private static final UUID ORDER = UUID.fromString("018f5a3e-0000-7000-8000-000000000000");

    /** Together with data and envelope, it gives a body of {@link Load#BODY_BYTES}, sometimes a digit more or less. */
    static final String FILLER = "x".repeat(534);

    /** The order that handlers reject. */
    static final UUID BROKEN_ORDER = UUID.fromString("018f5a3e-0000-7000-8000-00000000dead");

    private final URI broker;
    private final UUID order;
    private final boolean oneByOne;
    private final int concurrency;
    private final Work work;
    private final Tidings publishing;

    private TidingsContender(URI broker, UUID order, boolean oneByOne, int concurrency, Work work) {
        this.order = order;
        this.oneByOne = oneByOne;
        this.broker = broker;
        this.concurrency = concurrency;
        this.work = work;
        this.publishing = builder().types(Measured.class).build();
    }

    /** The work of a handler before it counts the message. */
    private interface Work {
        void run() throws InterruptedException;
    }

    public static TidingsContender at(URI broker) {
        return started(new TidingsContender(broker, ORDER, false, Load.IN_FLIGHT / 2, () -> {}));
    }

    /** Publishes messages that handlers reject. */
    public static TidingsContender broken(URI broker) {
        return started(new TidingsContender(broker, BROKEN_ORDER, false, Load.IN_FLIGHT / 2, () -> {}));
    }

    /** Publishes each message separately, also if several are due at the same time. */
    static TidingsContender oneByOne(URI broker) {
        return started(new TidingsContender(broker, ORDER, true, Load.IN_FLIGHT / 2, () -> {}));
    }

    static TidingsContender waiting(URI broker) {
        return started(new TidingsContender(broker, ORDER, false, WAITING, () -> Thread.sleep(WAIT_MILLIS)));
    }

    private static TidingsContender started(TidingsContender contender) {
        contender.publishing.start();
        return contender;
    }

    @Override
    public void publish(Pace pace, Tally tally) throws Exception {
        try (var callers = new Callers()) {
            tally.begin();
            if (pace.isSteady()) pace.each((due, messages) -> publishDue(due, messages, callers, tally));
            else publishUntil(pace.endsAt(), callers, tally);
        }
    }

    private void publishDue(long due, int messages, Callers callers, Tally tally) {
        if (oneByOne) {
            for (int i = 0; i < messages; i++) callers.start(() -> publish(due, tally));
            return;
        }
        callers.start(() -> {
            publishing.publisher().publishAll(Collections.nCopies(messages, event(order, due)));
            for (int i = 0; i < messages; i++) tally.done(due);
        });
    }

    /** Starts as many callers as messages may be in flight. Each waits for its confirm. */
    private void publishUntil(long end, Callers callers, Tally tally) {
        for (int i = 0; i < Load.IN_FLIGHT; i++)
            callers.start(() -> {
                while (System.nanoTime() < end) publish(System.nanoTime(), tally);
            });
    }

    private void publish(long sentAt, Tally tally) {
        publishing.publisher().publish(event(order, sentAt));
        tally.done(sentAt);
    }

    static Measured event(long sentAt) {
        return event(ORDER, sentAt);
    }

    private static Measured event(UUID order, long sentAt) {
        return new Measured(order, sentAt, FILLER);
    }

    @Override
    public Consuming consume(Tally tally) {
        var consuming = builder()
                .subscribe(Subscription.of(Load.QUEUE)
                        .on(Measured.class, (message, tx) -> {
                            work.run();
                            tally.done(message.data().sentAt());
                        })
                        .concurrency(concurrency))
                .build();
        consuming.start();
        return consuming::close;
    }

    private Tidings.Builder builder() {
        return Instruments.on(Tidings.builder())
                .source("urn:tidings:benchmarks")
                .broker(RabbitBroker.builder(broker)
                        .maxInFlight(Load.IN_FLIGHT)
                        .confirmTimeout(Load.PATIENCE) // on a busy machine, a steady load queues up
                        .build())
                .format(CloudEventsJson.format());
    }

    @Override
    public String publishing() {
        return Load.IN_FLIGHT + " virtual threads, each publishes a record and waits for its confirm; at a steady rate "
                + (oneByOne ? "a virtual thread for each record" : "publishAll of what is due in a millisecond");
    }

    @Override
    public String consuming() {
        return "concurrency " + concurrency + ", handlers get the record";
    }

    @Override
    public void close() {
        publishing.close();
    }
}
