package dev.tidings.benchmarks.contender.saga;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.Accounts;
import dev.tidings.benchmarks.contender.Measured;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.saga.OrderSaga.Completed;
import dev.tidings.benchmarks.contender.saga.OrderSaga.Placed;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.micrometer.TidingsMetrics;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;

/**
 * One instance of a service with many queues and a saga. Tidings and the pool have their default settings, and metrics
 * are on. As a program, it reads its settings from standard input, starts, and prints a line. It answers each further
 * line, a {@link Figure}, with a number, and ends with its input.
 */
public final class SizedService {

    /** The time for which a saga waits for its first reply, so that open sagas stay open. */
    private static final Duration LONG_WAIT = Duration.ofDays(1);

    private final LongAdder messages = new LongAdder();
    private final LongAdder orders = new LongAdder();
    private final LongAdder silences = new LongAdder();
    private final CountedStatements statements = new CountedStatements();
    private final CountedStatements ofBroker = new CountedStatements();

    /** The questions that an instance answers. Counts begin at its start. */
    public enum Figure {
        MESSAGES,
        ORDERS,
        STATEMENTS,
        /** Statements of queues in PostgreSQL, which {@link #STATEMENTS} does not include. */
        BROKER_STATEMENTS,
        /** Samples that reported a database without an answer. */
        SILENCES,
        /** Bytes in use after a full collection. */
        HEAP,
        PLATFORM_THREADS
    }

    private SizedService() {}

    public static String queue(int number) {
        return "size." + number;
    }

    public static void main(String[] arguments) throws Exception {
        var answers = System.out;
        System.setOut(System.err); // other output must not be mistaken for an answer
        var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        var place = Place.of(new String[] {"", input.readLine(), input.readLine(), input.readLine(), input.readLine()});
        var schema = input.readLine();
        int queues = Integer.parseInt(input.readLine());
        boolean hasReviews = Boolean.parseBoolean(input.readLine());
        var service = new SizedService();
        try (var pool = defaultPool(place);
                var tidings = service.build(place, pool, schema, queues, hasReviews)) {
            tidings.start();
            answers.println(0);
            for (var line = input.readLine(); line != null; line = input.readLine())
                answers.println(service.read(Figure.valueOf(line)));
        }
        System.exit(0);
    }

    /** Declares the queues of the participants, and returns a running instance that has only the saga. */
    public static Tidings withoutParticipants(Place place, DataSource pool, String schema) {
        var participants = application(place.newBroker(pool), pool, schema);
        OrderSaga.participants(new Accounts()).forEach(participants::subscribe);
        try (var declaring = participants.build()) {
            declaring.start();
        }
        var tidings = application(place.newBroker(pool), pool, schema)
                .saga(OrderSaga.definition(step -> step.timeout(LONG_WAIT)))
                .build();
        tidings.start();
        return tidings;
    }

    /** Returns the event that starts a saga. */
    public static Record placed(UUID order) {
        return new Placed(order, Orders.PRODUCT, 1);
    }

    private static HikariDataSource defaultPool(Place place) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(place.jdbcUrl());
        pool.setUsername(place.user());
        pool.setPassword(place.password());
        return pool;
    }

    static Tidings.Builder application(Broker broker, DataSource pool, String schema) {
        return Tidings.builder()
                .source("urn:tidings:benchmarks:size")
                .broker(broker)
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, schema))
                .types(Placed.class);
    }

    private Tidings build(Place place, DataSource pool, String schema, int queues, boolean hasReviews) {
        var accounts = new Accounts();
        var application = application(place.newBroker(ofBroker.on(pool)), statements.on(pool), schema)
                .listener(TidingsMetrics.of(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT)))
                .listener(new TidingsListener() {
                    @Override
                    public void sampled(Sample sample) {
                        if (sample.troubles().stream()
                                .anyMatch(each -> each.code().equals("database-silent"))) silences.increment();
                    }
                })
                .saga(OrderSaga.definition(step -> step.timeout(LONG_WAIT)))
                .subscribe(Subscription.of("order.ends")
                        .atLeastOnce()
                        .on(Completed.class, (message, tx) -> orders.increment()));
        OrderSaga.participants(accounts).forEach(application::subscribe);
        for (int i = 0; i < queues; i++)
            application.subscribe(Subscription.of(queue(i)).on(Measured.class, (message, tx) -> {
                accounts.change(tx.connection());
                messages.increment();
            }));
        if (hasReviews) application.saga(Reviews.definition());
        return application.build();
    }

    private long read(Figure figure) {
        return switch (figure) {
            case MESSAGES -> messages.sum();
            case ORDERS -> orders.sum();
            case STATEMENTS -> statements.count();
            case BROKER_STATEMENTS -> ofBroker.count();
            case SILENCES -> silences.sum();
            case HEAP -> liveHeap();
            case PLATFORM_THREADS -> ManagementFactory.getThreadMXBean().getThreadCount();
        };
    }

    private static long liveHeap() {
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }
}
