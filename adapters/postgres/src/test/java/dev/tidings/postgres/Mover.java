package dev.tidings.postgres;

import static org.awaitility.Awaitility.await;

import dev.tidings.RelaySettings;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import javax.sql.DataSource;

/** A service that numbers the moves of one chair, and a subscriber without a database that notes them. */
final class Mover implements AutoCloseable {

    /** Outlasts each test, so that a slow machine cannot end a lease during a failover. */
    static final Duration LEASE = Duration.ofMinutes(10);

    private final List<Long> heard = new CopyOnWriteArrayList<>();
    private final Tidings listener;
    private final Tidings tidings;

    Mover(PostgresStore store, UnaryOperator<Tidings.Builder> more) {
        var broker = InMemoryBroker.create();
        listener = service(broker, "urn:tidings:listener")
                .subscribe(Subscription.of("heard.queue")
                        .concurrency(1)
                        .on(
                                Moved.class,
                                (message, tx) -> heard.add(message.data().number())))
                .build();
        listener.start();
        tidings = more.apply(service(broker, "urn:tidings:mover")
                        .types(Moved.class)
                        .store(store)
                        .relay(RelaySettings.DEFAULT.lease(LEASE)))
                .build();
        tidings.start();
    }

    static Mover on(DataSource dataSource) {
        return new Mover(PostgresStore.of(dataSource), UnaryOperator.identity());
    }

    /** Returns a service with a projection that writes each number into the table {@code effect}. */
    static Mover projecting(DataSource dataSource) {
        var projection = Projection.named("moves")
                .on(Moved.class, (event, tx) -> effect(tx, event.data().number()));
        return new Mover(PostgresStore.of(dataSource), builder -> builder.project(projection));
    }

    private static Tidings.Builder service(InMemoryBroker broker, String source) {
        return Tidings.builder().source(source).broker(broker.connect()).format(CloudEventsJson.format());
    }

    static void effect(Transaction tx, long number) throws SQLException {
        try (var statement = tx.connection().prepareStatement("insert into effect values (?)")) {
            statement.setLong(1, number);
            statement.executeUpdate();
        }
    }

    static List<Long> numbers(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    Tidings tidings() {
        return tidings;
    }

    /** Returns the numbers that the broker has delivered, without repetitions. */
    List<Long> heard() {
        return heard.stream().distinct().toList();
    }

    ProjectionStatus status() {
        return tidings.events().projections().list().getFirst();
    }

    void publish(long first, long last) {
        commit(tx -> numbers(first, last).forEach(number -> tx.publish(new Moved("chair", number))));
    }

    void append(long first, long last) {
        var events = numbers(first, last).stream()
                .map(number -> new Moved("chair", number))
                .toList();
        commit(tx -> tidings.events().append(tx, StreamId.of("thing", "chair"), ExpectedVersion.any(), events));
    }

    /** Tries again while the pool has connections to a server that is gone. */
    private void commit(Tidings.Work work) {
        await().ignoreExceptionsInstanceOf(UnavailableException.class).until(() -> {
            tidings.inTransaction(work);
            return true;
        });
    }

    @Override
    public void close() {
        tidings.close();
        listener.close();
    }
}
