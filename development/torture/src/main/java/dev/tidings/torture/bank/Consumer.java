package dev.tidings.torture.bank;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.torture.ledger.Hop;
import dev.tidings.torture.ledger.Trouble;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** A process that books, audits, writes receipts and notes reminders. */
public final class Consumer {

    /** Schema for the tables of the application and of Tidings. */
    public static final String ROLE = "consumer";

    private static final int ATTEMPTS = 4;

    private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(100))
            .max(Duration.ofSeconds(1))
            .attempts(ATTEMPTS);

    private final HikariDataSource pool;

    private Consumer(HikariDataSource pool) {
        this.pool = pool;
    }

    public static void main(String[] words) throws InterruptedException {
        var settings = WorkerSettings.parse(words);
        var forCounting = settings.pool(); // handlers may have taken all connections of their own pool
        forCounting.setMaximumPoolSize(2);
        var consumer = new Consumer(forCounting);
        var builder = settings.tidings(settings.pool(), ROLE);
        for (var subscription : consumer.subscriptions()) builder.subscribe(subscription);
        var tidings = builder.build();
        Runtime.getRuntime().addShutdownHook(new Thread(tidings::close));
        tidings.start();
        new CountDownLatch(1).await();
    }

    private List<Subscription> subscriptions() {
        return List.of(
                WorkerSettings.subscription(Queues.BOOKING).retry(BACKOFF).on(TransferAccepted.class, this::book),
                Subscription.of(Queues.AUDIT.queue())
                        .batched(16)
                        .retry(BACKOFF)
                        .on(TransferAccepted.class, Consumer::audit),
                WorkerSettings.subscription(Queues.RECEIPTS).retry(BACKOFF).on(WriteReceipt.class, Consumer::receipt),
                Subscription.of(Queues.REMINDERS.queue())
                        .retry(BACKOFF)
                        .on(TransferReminder.class, Consumer::remind)
                        .on(TransferNoted.class, Consumer::note));
    }

    private void book(Message<TransferAccepted> message, Transaction tx) throws SQLException {
        var transfer = message.data();
        switch (transfer.trouble()) {
            case NONE, TOO_MUCH, REMINDED -> {}
            case STUMBLES -> {
                if (Books.tries(pool, transfer.id()) == 1) throw new IllegalStateException("stumbled");
            }
            case POISON -> {
                Books.tries(pool, transfer.id());
                if (!Books.isMended(tx.connection(), transfer.id())) throw new IllegalStateException("not mended yet");
            }
            case HOPELESS -> {
                Books.tries(pool, transfer.id());
                throw new IllegalStateException("hopeless");
            }
            case KILLS -> {
                Books.tries(pool, transfer.id());
                Runtime.getRuntime().halt(137);
            }
        }
        var connection = tx.connection();
        Books.dawdle(connection);
        var entry = new Books.Entry(transfer.id(), transfer.from(), transfer.sequence(), transfer.amount());
        Books.effect(connection, Hop.BOOKED, entry, Books.nextVersion(connection, Hop.BOOKED, transfer.from()));
        tx.publish(new WriteReceipt(transfer.id(), transfer.from(), transfer.amount(), transfer.sequence()));
        if (transfer.trouble() == Trouble.REMINDED)
            tx.publish(
                    new TransferNoted(
                            transfer.id(), transfer.from(), transfer.amount(), transfer.sequence(), Hop.NOTED_AFTER),
                    PublishOptions.none().id(transfer.id()).time(message.time()));
        Books.move(connection, transfer.to(), transfer.amount());
    }

    private static void audit(Message<TransferAccepted> message, Transaction tx) throws SQLException {
        Books.dawdle(tx.connection());
        var data = message.data();
        Books.effect(
                tx.connection(),
                Hop.AUDITED,
                new Books.Entry(data.id(), data.from(), data.sequence(), data.amount()),
                0);
    }

    private static void receipt(Message<WriteReceipt> message, Transaction tx) throws SQLException {
        var data = message.data();
        var connection = tx.connection();
        Books.effect(
                connection,
                Hop.RECEIPTED,
                new Books.Entry(data.id(), data.from(), data.sequence(), data.amount()),
                Books.nextVersion(connection, Hop.RECEIPTED, data.from()));
    }

    private static void remind(Message<TransferReminder> message, Transaction tx) throws SQLException {
        var data = message.data();
        Books.effect(
                tx.connection(),
                Hop.REMINDED,
                new Books.Entry(data.id(), data.from(), data.sequence(), data.amount()),
                0);
    }

    private static void note(Message<TransferNoted> message, Transaction tx) throws SQLException {
        var data = message.data();
        Books.effect(
                tx.connection(),
                data.hop(),
                new Books.Entry(data.id(), data.from(), data.sequence(), data.amount()),
                0);
    }
}
