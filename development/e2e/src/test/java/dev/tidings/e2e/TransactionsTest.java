package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.TransactionFailedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The messages of a transaction are published only if it succeeds. */
class TransactionsTest {

    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void events_of_a_failed_handler_are_not_published() {
        var sent = new LinkedBlockingQueue<Message<EmailSent>>();
        var tidings = applications.start(application -> application
                .subscribe(Subscription.of(QUEUE).on(UserCreated.class, (message, tx) -> {
                    tx.publish(new EmailSent(message.data().userId()));
                    if (message.data().userId().equals("bad")) throw new IllegalStateException("after publishing");
                }))
                .subscribe(Subscription.of("sent.queue").on(EmailSent.class, (message, tx) -> sent.add(message))));

        tidings.publisher().publish(new UserCreated("bad", "ada@example.org"));
        take(applications.deadLetters());
        tidings.publisher().publish(new UserCreated("good", "ada@example.org"));

        assertThat(take(sent).data().userId()).isEqualTo("good");
        assertThat(sent).isEmpty();
    }

    @Test
    void events_of_a_failed_transaction_are_not_published() {
        var sent = new LinkedBlockingQueue<String>();
        var tidings = applications.start(application -> application.subscribe(Subscription.of(QUEUE)
                .on(UserCreated.class, (message, tx) -> sent.add(message.data().userId()))));

        assertThatThrownBy(() -> tidings.inTransaction(tx -> {
                    tx.publish(new UserCreated("rolled back", "ada@example.org"));
                    throw new IOException("disk");
                }))
                .isInstanceOf(TransactionFailedException.class);
        int answer = tidings.callInTransaction(tx -> {
            tx.publish(new UserCreated("committed", "ada@example.org"));
            return 42;
        });

        assertThat(answer).isEqualTo(42);
        assertThat(take(sent)).isEqualTo("committed");
    }

    @Test
    void an_invalid_message_prevents_the_whole_batch() {
        var handled = new LinkedBlockingQueue<String>();
        var tidings = applications.start(application -> application.subscribe(Subscription.of(QUEUE)
                .on(
                        UserCreated.class,
                        (message, tx) -> handled.add(message.data().userId()))));
        var first = new UserCreated("first", "ada@example.org");
        var tooLarge = new UserCreated("second", "a".repeat(2 << 20));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> tidings.inTransaction(tx -> {
                    tx.publish(first);
                    tx.publish(tooLarge);
                }));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> tidings.publisher().publishAll(List.of(first, tooLarge)));
        tidings.publisher().publish(new UserCreated("good", "ada@example.org"));

        assertThat(take(handled)).isEqualTo("good");
        assertThat(handled).isEmpty();
    }

    @Test
    void a_missing_database_is_reported_with_the_remedy() {
        var tidings = applications.start(application -> application);

        assertThatThrownBy(() -> tidings.inTransaction(tx -> tx.connection().commit()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("transactions(Transactions.jdbc(dataSource))");
    }
}
