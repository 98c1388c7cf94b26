package dev.tidings.benchmarks.contender;

import dev.tidings.benchmarks.service.Books;
import dev.tidings.benchmarks.service.Deposits;
import dev.tidings.benchmarks.service.Service;
import dev.tidings.benchmarks.service.Variant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.springframework.context.ConfigurableApplicationContext;

/** A Spring Boot service that runs for all turns. Publisher and subscriber meet in a {@link SharedTurn}. */
public final class ServiceContender implements Contender {

    /** Limit of events without their effect. More would let a publisher run away from a slow subscriber. */
    public static final int UNDER_WAY = 1_000;

    /** The connections of each of several instances. That is Spring Boot's default. */
    public static final int POOL_OF_SEVERAL = 10;

    /** Short beside the time in which {@link #UNDER_WAY} events pass. */
    private static final long PAUSE_NANOS = 5_000_000;

    private final Service service;
    private final SharedTurn turn;
    private final List<ConfigurableApplicationContext> instances = new ArrayList<>();
    private volatile Tally effects = new Tally();

    public ServiceContender(Service service, Place place) throws IOException {
        this(service, place, 1);
    }

    /** Starts instances in this JVM, which share their compiled code and nothing else. They get the deposits in turn. */
    public ServiceContender(Service service, Place place, int count) throws IOException {
        this.service = service;
        this.turn = SharedTurn.ofBenchmark();
        var addresses = new HashMap<>(place.brokerProperties());
        addresses.put("spring.datasource.url", place.jdbcUrl());
        addresses.put("spring.datasource.username", place.user());
        addresses.put("spring.datasource.password", place.password());
        addresses.put("tidings.store.schema", Schemas.own(service.isSubscriber() ? Schemas.READER : Schemas.SCHEMA));
        if (count > 1) addresses.put("spring.datasource.hikari.maximum-pool-size", String.valueOf(POOL_OF_SEVERAL));
        for (int i = 0; i < count; i++) instances.add(service.start(addresses, this::tookEffect));
    }

    /** Counts commits, and returns when each has its effect. So the cost includes the sending of the last events. */
    @Override
    public void publish(Pace pace, Tally tally) throws Exception {
        var deposits =
                instances.stream().map(each -> each.getBean(Deposits.class)).toList();
        var numbers = new AtomicLong();
        tally.begin();
        long began = System.nanoTime();
        try (var threads = Executors.newFixedThreadPool(Writers.COUNT)) {
            var writers = new ArrayList<Future<?>>();
            for (int i = 0; i < Writers.COUNT; i++)
                writers.add(threads.submit(() -> write(deposits, numbers, began, pace, tally)));
            for (var writer : writers) writer.get();
        }
        awaitEffects(tally.messages());
    }

    /** At a steady pace, an event carries the time at which it was due. So a late start counts as latency. */
    private void write(List<Deposits> deposits, AtomicLong numbers, long began, Pace pace, Tally commits) {
        long end = began + (long) (pace.seconds() * 1e9);
        while (true) {
            long number = numbers.getAndIncrement();
            long due = pace.isSteady() ? began + number * 1_000_000_000 / pace.perSecond() : System.nanoTime();
            if (due - end >= 0 && number > 0) return;
            for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime())
                LockSupport.parkNanos(early);
            awaitEffects(number + 1 - UNDER_WAY);
            var variant = turn.variant();
            deposits.get((int) (number % deposits.size()))
                    .make(Books.account(variant == Variant.HOT_KEY ? 0 : number), due, variant);
            commits.allDone(1);
        }
    }

    /** Waits while effects keep arriving. */
    private void awaitEffects(long wanted) {
        long seen = -1;
        long deadline = 0;
        for (long now = turn.effects(); now < wanted; now = turn.effects()) {
            if (now != seen) deadline = System.nanoTime() + Load.PATIENCE.toNanos();
            else if (System.nanoTime() - deadline > 0)
                throw new BenchException("only " + now + " of " + wanted + " events took effect, and none in the last "
                        + Load.PATIENCE.toSeconds() + " s.");
            seen = now;
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** The service always subscribes. A turn only changes where its effects count. */
    @Override
    public Consuming consume(Tally tally) {
        effects = tally;
        return () -> {};
    }

    private void tookEffect(long dueAt) {
        var tally = effects;
        if (turn.isTimed()) tally.took(System.nanoTime() - dueAt);
        tally.beginAt(dueAt);
        tally.allDone(1);
        turn.addEffect();
    }

    @Override
    public String publishing() {
        return service.description();
    }

    @Override
    public String consuming() {
        return service.description();
    }

    @Override
    public void close() {
        instances.forEach(ConfigurableApplicationContext::close);
    }
}
