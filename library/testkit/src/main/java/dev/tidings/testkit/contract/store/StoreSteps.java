package dev.tidings.testkit.contract.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.saga.SagaStatus;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Transactions;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** Shared steps of the store's contract. */
public final class StoreSteps {

    /** Longer than any case. */
    static final Duration LONG = Duration.ofMinutes(10);

    /** Ends during a case. */
    static final Duration SHORT = Duration.ofMillis(500);

    /** Has ended by the next call. */
    static final Duration AT_ONCE = Duration.ofMillis(1);

    private StoreSteps() {}

    /** Like {@link BrokerSteps#eventually}. */
    static ConditionFactory eventually() {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(Patience.OF_CONTRACTS);
    }

    /** Checks that a condition holds for 300 ms. */
    public static ConditionFactory forAWhile() {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .during(Duration.ofMillis(300))
                .atMost(Patience.OF_CONTRACTS);
    }

    /** Checks that the work waits for another transaction. */
    static void assertWaits(Future<?> work) {
        assertThatThrownBy(() -> work.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
    }

    /** Runs the work in a transaction and commits it. */
    static <R> R transact(StoreFixture fixture, InTransaction<R> work) throws Exception {
        return Transactions.jdbc(fixture.dataSource()).call(connection -> work.with(connection.get()));
    }

    interface InTransaction<R> {
        R with(Connection connection) throws Exception;
    }

    /** Begins a transaction. The caller ends it. */
    public static Connection begin(StoreFixture fixture) throws SQLException {
        var connection = fixture.dataSource().getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    public static <R> CompletableFuture<R> meanwhile(Callable<R> work) {
        var done = new CompletableFuture<R>();
        Thread.ofVirtual().start(() -> {
            try {
                done.complete(work.call());
            } catch (Throwable e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    /** Stores messages of one subject in their own transaction. Each text is the id and the body of a message. */
    static void publish(StoreFixture fixture, String subject, String... texts) throws Exception {
        transact(fixture, connection -> {
            add(fixture, connection, subject, texts);
            return true;
        });
    }

    public static void add(StoreFixture fixture, Connection connection, String subject, String... texts)
            throws SQLException {
        fixture.store()
                .outbox()
                .outbox()
                .add(
                        connection,
                        Stream.of(texts).map(text -> message(subject, text)).toList());
    }

    /**
     * Stores a saga in this state.
     *
     * @param due null if the saga waits for no time
     */
    static UUID storeSaga(StoreFixture fixture, String name, SagaStatus status, @Nullable Instant due)
            throws Exception {
        var id = UUID.randomUUID();
        @Nullable String reason = status == SagaStatus.STUCK ? "the bank keeps the money" : null;
        var progress = new KeptProgress(false, null, null, reason, List.of());
        var saga = new KeptSaga(id, name, 1, id.toString(), status, "{}", progress, due, "correlation", 0);
        transact(fixture, connection -> fixture.store().sagaStore().begin(connection, saga, null, null));
        return id;
    }

    static PendingMessage message(String subject, String text) {
        var properties = new MessageProperties(
                "text/plain",
                null,
                text,
                "correlation",
                null,
                "contract.happened",
                "/contract",
                Instant.now().truncatedTo(ChronoUnit.MICROS),
                Map.of());
        var message = new OutgoingMessage("contract.events", "contract.happened", properties, text.getBytes(UTF_8));
        return new PendingMessage(message, subject, false);
    }

    static List<String> texts(List<OutboxRecord> rows) {
        return rows.stream().map(StoreSteps::text).toList();
    }

    static String text(OutboxRecord row) {
        return new String(row.pending().message().body(), UTF_8);
    }

    static int lane(String subject) {
        return Lane.of(subject, "any");
    }

    /** Returns a subject in another lane. */
    static String subjectOfAnotherLane(String subject) {
        return Stream.iterate(1, i -> i + 1)
                .map(i -> subject + i)
                .filter(other -> lane(other) != lane(subject))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the key of a new message with the current time. */
    public static InboxKey key() {
        return key(Instant.now());
    }

    static InboxKey key(Instant time) {
        return keyOf("contract.queue", time);
    }

    static InboxKey keyOf(String consumer, Instant time) {
        return new InboxKey(consumer, URI.create("/contract"), UUID.randomUUID().toString(), time);
    }
}
