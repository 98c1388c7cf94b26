package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipArrived;
import dev.tidings.spring.Fleet.ShipLost;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.SubscriptionCustomizer;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** The attributes of {@code @Transactional} on a handler. */
@Tag("faults")
class DeclaredTransactionTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void the_isolation_level_applies_to_its_method_alone_also_in_a_retry_and_a_batch() {
        var events = Stream.of("a", "b", "c")
                .<Record>flatMap(name -> Stream.of(new ShipLost(name), new ShipArrived(name)))
                .toList();

        assertThat(deadLettersOf(Levels.class, events)).isEmpty();

        assertThat(database.berths()).hasSize(6).containsOnly("lost serializable", "arrived read committed");
    }

    @Test
    void the_timeout_ends_the_attempt() {
        assertThat(deadLettersOf(Slow.class, List.of(new ShipLost("Vasa"))))
                .singleElement()
                .asString()
                .contains("within 1000 ms");
    }

    @Test
    void a_read_only_handler_may_read_and_publish_but_not_write() {
        assertThat(deadLettersOf(Reading.class, List.of(new ShipLost("reads"), new ShipLost("writes"))))
                .singleElement()
                .asString()
                .contains("readOnly");

        assertThat(database.berths()).isEmpty();
        assertThat(harbour.entries()).containsExactly("reads");
    }

    @Test
    void only_an_exception_of_no_rollback_for_commits() {
        assertThat(deadLettersOf(
                        Lenient.class,
                        List.of(new ShipLost("named"), new ShipLost("checked"), new ShipLost("excepted"))))
                .hasSize(2)
                .anyMatch(detail -> detail.contains("no number"));

        assertThat(database.berths()).containsExactly("named");
    }

    private List<String> deadLettersOf(Class<?> handlers, List<? extends Record> events) {
        database.under(harbour.applicationWithoutHealing(), 6)
                .withBean(handlers)
                .withPropertyValues("seconds=1")
                .withBean(
                        SubscriptionCustomizer.class,
                        () -> subscription -> subscription
                                .retry(Backoff.fixed(Duration.ofMillis(20)).attempts(2))
                                .concurrency(1)
                                .batched(5))
                .run(context -> {
                    database.run("delete from tidings.unhandled");
                    context.getBean(Tidings.class).publisher().publishAll(events);
                    harbour.awaitEmpty("declared.queue");
                    await().until(() ->
                            database.count("select count(*) from tidings.unhandled where state <> 'DEAD'") == 0);
                    harbour.entriesAfterAll(database);
                });
        return database.texts("select detail from tidings.unhandled");
    }

    private static void berth(Transaction tx, String expression) throws SQLException {
        try (var statement = tx.connection().createStatement()) {
            statement.execute("insert into berth select " + expression);
        }
    }

    @Transactional(readOnly = true)
    static class Levels {

        @Subscribe(queue = "declared.queue")
        @Transactional(isolation = Isolation.SERIALIZABLE)
        void on(ShipLost lost, Transaction tx) throws SQLException {
            boolean isStored = database.count("select count(*) from tidings.unhandled") > 0;
            if (lost.name().equals("c") && !isStored) throw new IllegalStateException("only a retry succeeds");
            berth(tx, "'lost ' || current_setting('transaction_isolation')");
        }

        @Subscribe(queue = "declared.queue")
        void on(ShipArrived arrived, Transaction tx) throws SQLException {
            berth(tx, "'arrived ' || current_setting('transaction_isolation')");
        }
    }

    static class Slow {
        @Subscribe(queue = "declared.queue")
        @Transactional(timeoutString = "${seconds}")
        void on(ShipLost lost) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    static class Reading {
        @Subscribe(queue = "declared.queue")
        @Transactional(readOnly = true)
        void on(ShipLost lost, Transaction tx) throws SQLException {
            tx.schedule(Duration.ZERO, new LogWritten(lost.name()));
            if (lost.name().equals("writes")) berth(tx, "'written'");
        }
    }

    static class Lenient {

        private final AtomicBoolean isFirst = new AtomicBoolean(true);

        @Subscribe(queue = "declared.queue")
        @Transactional(
                noRollbackFor = {IllegalArgumentException.class, Exception.class},
                rollbackFor = NumberFormatException.class)
        void on(ShipLost lost, Transaction tx) throws Exception {
            if (lost.name().equals("named") && isFirst.getAndSet(false))
                throw new IllegalArgumentException(new UnavailableException("no connection"));
            berth(tx, "'" + lost.name() + "'");
            if (lost.name().equals("excepted")) throw new NumberFormatException("no number");
            throw lost.name().equals("named") ? new IllegalArgumentException() : new IOException();
        }
    }
}
