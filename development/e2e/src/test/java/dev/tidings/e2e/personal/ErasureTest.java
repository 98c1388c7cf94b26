package dev.tidings.e2e.personal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.Applications;
import dev.tidings.e2e.PooledDatabase;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Topology;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Searches all places where Tidings stores messages for an erased text. */
@Tag("faults")
class ErasureTest {

    private static final String CANARY = "Canary Wharf 7";
    private static final Logger TIDINGS = (Logger) LoggerFactory.getLogger("dev.tidings");
    private static final StreamId STREAM = StreamId.of("parcel", 1);

    @EventType("parcel.sent")
    record ParcelSent(@Subject String customer, @Personal String address) {}

    /** It has no subscriber, so it stays in the outbox. */
    @EventType(value = "parcel.insured", subscribers = EventType.Subscribers.REQUIRED)
    record ParcelInsured(@Subject String customer, @Personal String address) {}

    @RegisterExtension
    final Applications applications = new Applications();

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final AtomicBoolean isMended = new AtomicBoolean();
    private final List<Object> handled = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private PooledDatabase database;

    @SuppressWarnings("NullAway.Init") // each test starts it
    private Tidings tidings;

    @BeforeEach
    void start() throws SQLException {
        database = new PooledDatabase(directory);
        database.run(Migrations.script("tidings"));
        lines.start();
        TIDINGS.addAppender(lines);
        TIDINGS.setLevel(Level.TRACE);
    }

    @AfterEach
    void stop() {
        if (tidings != null) tidings.close();
        TIDINGS.setLevel(null);
        TIDINGS.detachAppender(lines);
        database.close();
    }

    @Test
    void an_erased_text_is_found_nowhere() throws SQLException {
        var archive = applications.broker().connect();
        archive.start();
        archive.declare(Topology.empty().bind("parcel.events", "parcel.sent", "archive.queue"));
        tidings = applications.start(application -> application
                .store(PostgresStore.of(database.pool()))
                .masterKeys(PersonalDataTest.MASTER_KEY)
                .types(ParcelInsured.class)
                .subscribe(failing("retried.queue").retry(Backoff.fixed(Duration.ofHours(1))))
                .subscribe(failing("dead.queue").deadLetterOn(IllegalStateException.class)));

        write(tidings);
        await().until(() -> rows("unhandled where state = 'RETRY'") == 1);
        await().until(() -> tidings.deadLetters().count(UnhandledFilter.ALL) == 1);
        await().until(() -> rows("outbox") == 1);
        assertThat(rows("event")).isEqualTo(1);
        assertThat(rows("scheduled")).isEqualTo(1);
        assertThatNothingHas(CANARY);

        tidings.inTransaction(tx -> tidings.events().erasePerson(tx, "ada"));

        assertThatNothingHas(CANARY);
        var erased = new ParcelSent("ada", Personal.ERASED);
        assertThat(tidings.events().read(STREAM, 0, 1).getFirst().data()).isEqualTo(erased);
        isMended.set(true);
        tidings.deadLetters()
                .replay(tidings.deadLetters()
                        .list(UnhandledFilter.ALL, 0, 1)
                        .getFirst()
                        .id());
        await().untilAsserted(() -> assertThat(handled).containsExactly(erased));
    }

    record Parcel(
            String customer, @Personal(of = "customer") String address) {}

    @CommandType("courier.send")
    record SendCourier(@Subject String customer, @Personal String address) implements Command<Sent> {}

    @ReplyType("courier.sent")
    record Sent(@Subject String customer, @Personal String address) {}

    @EventType("parcel.delivered")
    record ParcelDelivered(
            @Subject String customer, @Personal String address) {}

    @Test
    void a_saga_keeps_personal_data_encrypted() throws SQLException {
        var saga = Saga.named("delivery", 1, Parcel.class)
                .startedBy(ParcelSent.class, ParcelSent::customer, sent -> new Parcel(sent.customer(), sent.address()))
                .step(
                        "courier",
                        SendCourier.class,
                        state -> new SendCourier(state.customer(), state.address()),
                        step -> step.onReply((state, reply) ->
                                        Outcome.proceed(new Parcel(state.customer(), reply.address())))
                                .irreversible())
                .completedBy(ParcelDelivered.class, state -> new ParcelDelivered(state.customer(), state.address()));
        tidings = applications.start(application -> application
                .store(PostgresStore.of(database.pool()))
                .masterKeys(PersonalDataTest.MASTER_KEY)
                .saga(saga)
                .subscribe(Subscription.of("courier.queue").answer(SendCourier.class, (message, tx) -> {
                    var command = message.data();
                    return new Sent(command.customer(), command.address());
                }))
                .subscribe(Subscription.of("end.queue")
                        .on(ParcelDelivered.class, (message, tx) -> handled.add(message.data()))));

        tidings.inTransaction(tx -> tx.publish(new ParcelSent("ada", CANARY)));

        await().until(() -> !handled.isEmpty());
        assertThat(handled).containsExactly(new ParcelDelivered("ada", CANARY));
        assertThat(rows("saga")).isEqualTo(1);
        assertThat(rows("saga_participation where done is not null")).isEqualTo(1);
        assertThat(dump()).doesNotContain(CANARY, hex(CANARY));
    }

    /** Each thread holds a connection, and the pool has no spare one. */
    @Test
    void a_key_needs_no_second_connection() throws Exception {
        tidings = applications.start(application -> application
                .store(PostgresStore.of(database.pool()))
                .masterKeys(PersonalDataTest.MASTER_KEY)
                .types(ParcelSent.class));
        int threads = 3; // the store listens on the fourth connection
        var all = new CyclicBarrier(threads);
        var transactions = new ArrayList<Callable<Long>>();
        for (int i = 0; i < threads; i++) {
            var stream = StreamId.of("parcel", i);
            var sent = new ParcelSent("person " + i, CANARY);
            transactions.add(() -> tidings.callInTransaction(tx -> {
                tx.connection();
                all.await();
                tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(sent));
                tx.publish(sent);
                tidings.events().handle(tx, SEEN, stream, sent);
                return all.await() + 1L;
            }));
        }

        try (var callers = Executors.newFixedThreadPool(threads)) {
            for (var each : callers.invokeAll(transactions))
                assertThat(each.get()).isPositive();
        }
    }

    private static final Decider<ParcelSent, List<ParcelSent>, ParcelSent> SEEN = new Decider<>(
            List.of(),
            (expected, state) -> {
                assertThat(state).containsExactly(expected);
                return List.of();
            },
            (state, event) -> List.of(event));

    private Subscription failing(String queue) {
        return Subscription.of(queue).on(ParcelSent.class, (message, tx) -> {
            if (!isMended.get()) throw new IllegalStateException("no parcels today");
            handled.add(message.data());
        });
    }

    private static void write(Tidings tidings) {
        var sent = new ParcelSent("ada", CANARY);
        tidings.inTransaction(tx -> {
            tidings.events().append(tx, STREAM, ExpectedVersion.any(), List.of(sent));
            tx.publish(sent);
            tx.publish(new ParcelInsured("ada", CANARY));
            tx.schedule(Duration.ofDays(1), sent);
        });
    }

    private void assertThatNothingHas(String text) throws SQLException {
        var places = new ArrayList<String>();
        places.add(dump());
        places.add(bodyInQueue());
        for (var line : List.copyOf(lines.list)) places.add(line.getFormattedMessage() + line.getThrowableProxy());
        assertThat(places).hasSizeGreaterThan(5);
        assertThat(places).noneMatch(place -> place.contains(text) || place.contains(hex(text)));
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(UTF_8));
    }

    private long rows(String table) throws SQLException {
        return Long.parseLong(text("select count(*)::text from tidings." + table));
    }

    /** Returns all rows of all tables, with bytes in hexadecimal. */
    private String dump() throws SQLException {
        var dump = text("""
            select string_agg(query_to_xml('select t::text as row from ' || c.oid::regclass || ' t', true, false, '')::text, '')
              from pg_class c where c.relkind = 'r' and c.relnamespace = 'tidings'::regnamespace""");
        assertThat(dump).contains("ada", "parcel.sent");
        return dump;
    }

    private String text(String sql) throws SQLException {
        try (var connection = database.pool().getConnection();
                var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    /** Reads the message without an ack, so that it returns to the queue. */
    private String bodyInQueue() {
        var deliveries = new LinkedBlockingQueue<Delivery>();
        try (var reader = applications.broker().connect()) {
            reader.start();
            reader.consume("archive.queue", 1, deliveries::add);
            var body = new String(Applications.take(deliveries).message().body(), UTF_8);
            assertThat(body).contains("parcel.sent");
            return body;
        }
    }
}
