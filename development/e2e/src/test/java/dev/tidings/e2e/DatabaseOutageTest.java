package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.reasonOf;
import static dev.tidings.e2e.Applications.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Transactions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Stops PostgreSQL during a transaction on plain JDBC, and restarts it. */
@Tag("faults")
class DatabaseOutageTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private final AtomicInteger tries = new AtomicInteger();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch goOn = new CountDownLatch(1);

    @SuppressWarnings("NullAway.Init") // JUnit sets it
    private PooledDatabase database;

    @BeforeEach
    void startDatabase(@TempDir Path directory) throws SQLException {
        database = new PooledDatabase(directory);
    }

    @AfterEach
    void stopDatabase() {
        goOn.countDown(); // ends the handler even if the test has failed
        database.close();
    }

    @Test
    void a_failed_statement_runs_again_after_the_outage() throws Exception {
        var tidings = start((message, tx) -> {
            tries.incrementAndGet();
            record(tx.connection(), "mail to " + message.data().userId());
            pause();
            record(tx.connection(), "copy to " + message.data().userId());
        });

        outageInTheMiddle(tidings);

        await().untilAsserted(() -> assertThat(database.mails()).containsExactly("copy to u1", "mail to u1"));
        assertThat(tries).hasValueGreaterThan(1);
        assertThat(applications.broker().waiting(QUEUE + ".dlq")).isZero();
    }

    /** Without an outbox, the handler's event is published before the commit, and therefore at each attempt. */
    @Test
    void without_a_store_each_attempt_publishes_its_event() throws Exception {
        var sent = listenToSent();
        var tidings = start(this::recordAndTell);

        outageInTheMiddle(tidings);

        await().untilAsserted(() -> assertThat(database.mails()).containsExactly("mail to u1"));
        await().untilAsserted(() -> assertThat(sent).containsExactly("u1", "u1"));
        assertThat(applications.broker().waiting(QUEUE + ".dlq")).isZero();
    }

    @Test
    void with_a_store_the_event_is_published_once() throws Exception {
        var sent = listenToSent();
        database.run(Migrations.script("tidings"));
        var store = PostgresStore.of(database.pool());
        var tidings = applications.start(application -> application
                .types(EmailSent.class)
                .store(store)
                .subscribe(Subscription.of(QUEUE).on(UserCreated.class, this::recordAndTell)));

        tidings.publisher().publish(new UserCreated("u1", "ada@example.org"));
        begun.await();
        database.stop(); // no handler starts during the outage, because the inbox is unavailable
        goOn.countDown();
        database.start();

        await().untilAsserted(() -> assertThat(database.mails()).containsExactly("mail to u1"));
        assertThat(tries).hasValueGreaterThan(1);
        await().until(() -> sent.size() == 1);
        await().until(() -> store.parts().outboxView().status().pending() == 0);
        assertThat(sent).containsExactly("u1");
        assertThat(applications.broker().waiting(QUEUE + ".dlq")).isZero();
    }

    private LinkedBlockingQueue<String> listenToSent() {
        var sent = new LinkedBlockingQueue<String>();
        applications.start(application -> application.subscribe(Subscription.of("sent.queue")
                .on(EmailSent.class, (message, tx) -> sent.add(message.data().userId()))));
        return sent;
    }

    private void recordAndTell(Message<UserCreated> message, Transaction tx) throws Exception {
        tries.incrementAndGet();
        record(tx.connection(), "mail to " + message.data().userId());
        tx.publish(new EmailSent(message.data().userId()));
        pause();
    }

    @Test
    void a_statement_that_the_database_rejects_parks_the_message() {
        var tidings = start((message, tx) -> {
            tries.incrementAndGet();
            record(tx.connection(), "a text with a\0in it");
        });

        tidings.publisher().publish(new UserCreated("u1", "ada@example.org"));

        assertThat(reasonOf(take(applications.deadLetters()))).isEqualTo("handler-failed");
        assertThat(tries).hasValue(1);
    }

    @Test
    void an_outage_is_reported_with_its_first_cause() {
        var tidings = start((message, tx) -> {});

        assertThatThrownBy(() -> tidings.inTransaction(tx -> {
                    record(tx.connection(), "mail to u1");
                    database.stop();
                    record(tx.connection(), "copy to u1");
                }))
                .isInstanceOf(UnavailableException.class)
                .cause()
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isIn("57P01", "08006"));
    }

    private Tidings start(MessageHandler<UserCreated> handler) {
        return applications.start(application -> application
                .types(EmailSent.class)
                .transactions(Transactions.jdbc(database.pool()))
                .subscribe(Subscription.of(QUEUE).on(UserCreated.class, handler)));
    }

    private void outageInTheMiddle(Tidings tidings) throws InterruptedException {
        tidings.publisher().publish(new UserCreated("u1", "ada@example.org"));
        begun.await();
        database.stop();
        goOn.countDown();
        await().until(() -> tries.get() > 1); // during the outage
        database.start();
    }

    private void pause() throws InterruptedException {
        begun.countDown();
        goOn.await();
    }

    private static void record(Connection connection, String mail) throws SQLException {
        try (var insert = connection.prepareStatement("insert into mail values (?)")) {
            insert.setString(1, mail);
            insert.executeUpdate();
        }
    }
}
