package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.PublishOptions;
import dev.tidings.Transaction;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.SimpleTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Each method of the {@code Transaction} bean, in a handler, in a service, and without a transaction. */
class TransactionalPublisherTest {

    private static final LogWritten ENTRY = new LogWritten("secret");

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void the_bean_works_in_the_transaction_of_a_service() {
        application().run(context -> {
            new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                    .executeWithoutResult(status -> useEachMethod(context.getBean(Transaction.class)));

            assertAllLeave();
        });
    }

    @Test
    void the_bean_works_in_the_transaction_of_a_handler() {
        application().withBean(Handler.class).run(context -> {
            harbour.publish(ShipSighted.called("Argo"));

            assertAllLeave();
        });
    }

    @Test
    void a_call_without_a_transaction_names_types_not_data() {
        var bean = new TransactionalPublisher(SpringTransaction::owner, () -> null, () -> null, () -> null, false);

        assertThatThrownBy(() -> bean.publishAll(List.of(ENTRY)))
                .hasMessageContaining("LogWritten")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> bean.schedule(Duration.ZERO, ENTRY))
                .hasMessageContainingAll("LogWritten", "@Transactional")
                .hasMessageNotContaining("secret");
    }

    @Test
    void without_a_data_source_the_error_says_so() {
        var transaction =
                new SpringTransaction(new JdbcTransactionManager(database.another()), new SimpleTransactionStatus());

        assertThatThrownBy(() -> new TransactionTemplate(new JdbcTransactionManager(database.another()))
                        .execute(status -> transaction
                                .messages(null, connection -> transaction.owner())
                                .connection()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("no DataSource");
    }

    /** The commit would fail, too, but could not tell which message of a batch is to blame. */
    @Test
    void a_handler_that_swallows_a_rollback_fails_itself() {
        var template = new TransactionTemplate(new JdbcTransactionManager(database.another()));
        var handler = TransactionalPublisher.<ShipSighted>bindingAround(
                (message, tx) -> template.executeWithoutResult(TransactionStatus::setRollbackOnly));
        var message = harbour.publish(ShipSighted.called("Argo"));

        template.executeWithoutResult(status -> {
            assertThatThrownBy(() -> handler.on(
                            message,
                            new TransactionalPublisher(
                                    SpringTransaction::owner, () -> null, () -> null, () -> null, false)))
                    .isInstanceOf(UnexpectedRollbackException.class);
            status.setRollbackOnly();
        });
    }

    private static void useEachMethod(Transaction bean) {
        var own = PublishOptions.none().correlation(Correlation.of("own"));
        assertThat(bean.publish(ENTRY, own).correlation().id()).isEqualTo("own");
        assertThat(bean.publishAll(List.of(ENTRY))).hasSize(1);
        assertThat(bean.schedule(Instant.now(), ENTRY).message().data()).isEqualTo(ENTRY);
        assertThat(bean.cancel(
                        bean.schedule(Duration.ofDays(1), ENTRY).message().id()))
                .isTrue();
        assertThat(bean.cancel("unknown")).isFalse();
        JdbcClient.create(new SingleConnectionDataSource(bean.connection(), true))
                .sql("insert into berth values ('Argo')")
                .update();
    }

    private void assertAllLeave() {
        await().until(() -> harbour.logs().size() == 3);
        assertThat(database.count("select count(*) from tidings.scheduled")).isZero();
        assertThat(database.berths()).containsExactly("Argo");
        await().until(() -> database.count("select count(*) from tidings.outbox") == 0);
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 6);
    }

    static class Handler {

        private final Transaction bean;

        Handler(Transaction bean) {
            this.bean = bean;
        }

        @Subscribe(queue = "each.method.queue")
        void on(ShipSighted sighted) {
            useEachMethod(bean);
        }
    }
}
