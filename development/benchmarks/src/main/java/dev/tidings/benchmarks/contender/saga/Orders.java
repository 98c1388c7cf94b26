package dev.tidings.benchmarks.contender.saga;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.Accounts;
import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.Writers;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.util.UUID;

/**
 * Measures orders from the transaction that places one to the event that completes it. Three participants in the same
 * application handle each order, either in a saga or with handlers that send the same messages. A fixed number of
 * orders is open at a time.
 *
 * <p>Both variants need eight messages and eight transactions: one places the order, three belong to participants, and
 * four to the orders' side. Queues, subjects, broker, pool, relay, counting and the participants' updates are the same.
 * The differences are measured:
 *
 * <ul>
 *   <li>The saga locks and stores its instance, with its state as JSON, its timers and a line of its log. By hand, one
 *   statement for each reply changes a row and returns the data for the next message. The inbox detects duplicates,
 *   which the engine does without it.
 *   <li>A participant of the saga also stores its answer for each step.
 *   <li>The saga's messages name saga and step, and its replies go to their queue without an exchange.
 * </ul>
 *
 * Nothing fails or times out, so compensations and timeouts are not measured. The tables are emptied between turns, so
 * the history stays short.
 */
public final class Orders implements Contender {

    static final String CHARGE = "charge-018f5a3e";

    /**
     * Few enough that every command gets its reply within a second. The engine would otherwise start to look for late
     * replies.
     */
    public static final int UNDER_WAY = 128;

    /** Connections for handlers, relay and timers, and for the writers that place orders. */
    static final int CONNECTIONS = 16 + Writers.COUNT;

    static final String PRODUCT = "A-1042";

    private final HikariDataSource pool;
    private final Place place;
    private final String schema;
    private final Way way;

    /** A variant of the work. */
    private interface Way {

        /** Returns the event that starts an order. */
        Record placed(UUID order);

        /** Adds the handlers, and runs {@code ended} for each completed order. */
        void in(Tidings.Builder application, Runnable ended);
    }

    private Orders(Place place, String schema, Way way) {
        this.pool = place.pool(CONNECTIONS);
        this.place = place;
        this.schema = schema;
        this.way = way;
    }

    public static Orders bySaga(Place place) {
        return new Orders(place, Schemas.SCHEMA, new BySaga(new Accounts()));
    }

    public static Orders byHand(Place place) {
        return new Orders(place, Schemas.READER, new ByHand(new Accounts()));
    }

    private record BySaga(Accounts accounts) implements Way {

        @Override
        public Record placed(UUID order) {
            return new OrderSaga.Placed(order, PRODUCT, 1);
        }

        @Override
        public void in(Tidings.Builder application, Runnable ended) {
            OrderSaga.participants(accounts).forEach(application::subscribe);
            application
                    .types(OrderSaga.Placed.class)
                    .saga(OrderSaga.definition(step -> step))
                    .subscribe(counting("order.ends").on(OrderSaga.Completed.class, (message, tx) -> ended.run()));
        }
    }

    private record ByHand(Accounts accounts) implements Way {

        @Override
        public Record placed(UUID order) {
            return new Hops.Placed(order, PRODUCT, 1);
        }

        @Override
        public void in(Tidings.Builder application, Runnable ended) {
            Hops.participants(accounts).forEach(application::subscribe);
            Hops.orders().forEach(application::subscribe);
            application.subscribe(counting("hops.ends").on(Hops.Completed.class, (message, tx) -> ended.run()));
        }
    }

    /** Counts completed orders. It uses no inbox, so that counting costs little. */
    private static Subscription counting(String queue) {
        return Subscription.of(queue).atLeastOnce();
    }

    /** Starts a new application for each turn, so that no thread works during the other variant's turn. */
    @Override
    public void publish(Pace pace, Tally tally) throws Exception {
        var writers = new Writers(tally, UNDER_WAY);
        var application = Tidings.builder()
                .source("urn:tidings:benchmarks:orders")
                .broker(RabbitBroker.builder(place.broker()).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, Schemas.own(schema)));
        way.in(application, () -> writers.gone(1));
        try (var tidings = application.build()) {
            tidings.start();
            writers.run(pace.seconds(), () -> {
                var placed = way.placed(UUID.randomUUID());
                tidings.inTransaction(tx -> tx.publish(placed));
            });
        }
        // With their full pools, the contenders together would exceed the server's hundred connections.
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    @Override
    public String publishing() {
        return Writers.COUNT + " threads, transact(tx -> tx.publish(placed)), at most " + UNDER_WAY
                + " orders under way, the default concurrency, " + CONNECTIONS + " connections, one process";
    }

    @Override
    public void close() {
        pool.close();
    }
}
