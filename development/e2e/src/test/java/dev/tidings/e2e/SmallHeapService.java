package dev.tidings.e2e;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The process of {@link SmallHeapTest}. It stores all events first, so that their reader finds a backlog. It ends
 * normally when the reader has seen each event.
 */
final class SmallHeapService {

    private static final StreamId BOOK = StreamId.of("book", "atlas");

    @EventType("sheet.scanned")
    record Scanned(@Subject String sheet, @Tagged("book") String book, String image) {}

    private final PostgresStore store;
    private final int count;
    private final String image;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final CountDownLatch missing;

    private SmallHeapService(PostgresStore store, int count, int size) {
        this.store = store;
        this.count = count;
        this.image = "x".repeat(size);
        this.missing = new CountDownLatch(count);
    }

    /** @param arguments the reader, the number of events, their size, URL, user and password of the database, broker */
    public static void main(String[] arguments) throws InterruptedException {
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[3]);
            pool.setUsername(arguments[4]);
            pool.setPassword(arguments[5]);
            var store = PostgresStore.of(pool);
            store.migrate();
            var service = new SmallHeapService(store, Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
            switch (arguments[0]) {
                case "projection" -> service.project();
                case "decider" -> service.decide();
                default -> service.relay(URI.create(arguments[6]));
            }
        }
    }

    private Tidings start(Broker broker, UnaryOperator<Tidings.Builder> application) {
        var tidings = application
                .apply(Tidings.builder()
                        .source("urn:tidings:test")
                        .broker(broker)
                        .format(CloudEventsJson.format())
                        .store(store)
                        .types(Scanned.class))
                .build();
        tidings.start();
        return tidings;
    }

    private Scanned scan(int number) {
        return new Scanned("s" + number, "atlas", image);
    }

    private void see(Scanned scan) {
        if (scan.image().equals(image) && seen.add(scan.sheet())) missing.countDown();
    }

    /** Stores all events, about a megabyte in each transaction. */
    private void store(Tidings tidings, BiConsumer<Transaction, List<Scanned>> storing) {
        int atOnce = 1_000_000 / image.length();
        for (int first = 0; first < count; first += atOnce) {
            var scans = IntStream.range(first, Math.min(count, first + atOnce))
                    .mapToObj(this::scan)
                    .toList();
            tidings.inTransaction(tx -> storing.accept(tx, scans));
        }
    }

    private Tidings withEvents() {
        var tidings = start(InMemoryBroker.create().connect(), UnaryOperator.identity());
        store(tidings, (tx, scans) -> tidings.events().append(tx, BOOK, ExpectedVersion.any(), scans));
        return tidings;
    }

    private void project() throws InterruptedException {
        withEvents().close();
        var sheets = Projection.named("sheets").on(Scanned.class, (event, tx) -> see(event.data()));
        awaitAll(start(InMemoryBroker.create().connect(), application -> application.project(sheets)));
    }

    private void awaitAll(Tidings tidings) throws InterruptedException {
        try (tidings) {
            missing.await();
        }
    }

    private void decide() {
        var counting = new Decider<Integer, Integer, Scanned>(
                0,
                (expected, sheets) -> {
                    if (!sheets.equals(expected)) throw new IllegalStateException("the decider has seen " + sheets);
                    return List.of();
                },
                (sheets, scan) -> scan.image().equals(image) ? sheets + 1 : sheets);
        var boundary = Boundary.of(Scanned.class, Tag.of("book", "atlas"));
        try (var tidings = withEvents()) {
            tidings.inTransaction(tx -> tidings.events().handle(tx, counting, BOOK, count));
            tidings.inTransaction(tx -> tidings.events().handle(tx, counting, boundary, BOOK, count));
        }
    }

    private void relay(URI uri) throws InterruptedException {
        var isOpen = new AtomicBoolean();
        var broker = new ForwardingBroker(RabbitBroker.builder(uri).build()) {
            @Override
            public boolean takesMessages() {
                return isOpen.get() && super.takesMessages();
            }
        };
        var sheets =
                Subscription.of("sheets.queue").concurrency(4).on(Scanned.class, (message, tx) -> see(message.data()));
        var tidings = start(broker, application -> application.subscribe(sheets));
        store(tidings, (tx, scans) -> scans.forEach(tx::publish));
        if (!seen.isEmpty()) throw new IllegalStateException("the relay has begun before the backlog was there");
        isOpen.set(true);
        awaitAll(tidings);
    }
}
