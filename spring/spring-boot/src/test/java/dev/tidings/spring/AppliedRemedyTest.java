package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spring.Fleet.LogWritten;
import jakarta.annotation.PostConstruct;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A beginner meets an error although its remedy is applied. The error names the cause. */
@Tag("release-large")
class AppliedRemedyTest {
    private static final LogWritten ENTRY = new LogWritten("entry");

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    static class Logbook {
        private final Publisher publisher;

        Logbook(Publisher publisher) {
            this.publisher = publisher;
        }

        @Transactional
        public void write() {
            publisher.publish(ENTRY);
        }

        public void callItself() {
            write();
        }

        @Transactional
        public void writeOnAnotherThread() {
            CompletableFuture.runAsync(() -> publisher.publish(ENTRY)).join();
        }

        @Transactional(readOnly = true)
        public void read(Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void writeAlone() {
            publisher.publish(ENTRY);
        }

        @Transactional
        public void callItselfAfterTheCommit() {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    writeAlone();
                }
            });
        }
    }

    static class EarlyLogbook extends Logbook {
        EarlyLogbook(Publisher publisher) {
            super(publisher);
        }

        @Override
        @PostConstruct
        @Transactional
        public void write() {
            super.write();
        }
    }

    @Test
    void a_transactional_method_has_no_transaction_that_can_write() {
        application().withBean(Logbook.class).run(context -> {
            var logbook = context.getBean(Logbook.class);
            var ownManager = new TransactionTemplate(new JdbcTransactionManager(context.getBean(DataSource.class)));
            var publisher = context.getBean(Publisher.class);

            assertThatThrownBy(logbook::callItself).hasMessageContainingAll("own class", "private", "skips the outbox");
            assertThatThrownBy(new Logbook(publisher)::write).hasMessageContaining("no bean");
            assertThatThrownBy(logbook::writeOnAnotherThread).hasMessageContainingAll("another thread", "@Async");
            assertThatThrownBy(() -> logbook.read(logbook::write)).hasMessageContaining("caller");
            assertThatThrownBy(logbook::callItselfAfterTheCommit)
                    .hasMessageContainingAll("REQUIRES_NEW", "own class", "skips the outbox");
            assertThatThrownBy(() -> ownManager.executeWithoutResult(status -> publisher.publish(ENTRY)))
                    .hasMessageContaining("manager that is no bean")
                    .hasMessageNotContaining("Make the method");
        });
    }

    @Test
    void a_transactional_method_runs_while_its_bean_is_created() {
        application()
                .withBean(EarlyLogbook.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("@PostConstruct", "ApplicationRunner"));
    }

    @Test
    void an_annotated_record_is_not_registered() {
        harbour.application()
                .withPropertyValues("tidings.scan-packages=dev.tidings.slips")
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(Publisher.class).publish(ENTRY))
                        .hasMessageContaining("replaces the application's package"));
    }

    @Test
    void annotated_records_are_published_as_one_list() {
        harbour.application()
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(Publisher.class).publish(List.of(ENTRY)))
                        .hasMessageContaining("publishAll"));
    }

    @Test
    void a_context_with_a_url_has_no_store() {
        harbour.application()
                .withPropertyValues("spring.datasource.url=" + database.url())
                .run(context -> assertThatThrownBy(context.getBean(Tidings.class)::events)
                        .hasMessageContaining("DataSourceAutoConfiguration"));
    }

    @Test
    void a_migrated_database_has_no_tables() {
        PostgresStore.of(database.another(), "one").migrate();

        assertThatThrownBy(PostgresStore.of(database.another(), "other")::verify)
                .hasMessageContaining("another database or schema");
    }

    @Test
    void a_broker_that_a_file_names_is_not_set() {
        for (var transport : List.of("rabbitmq", "kafka"))
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                    .withPropertyValues(
                            "spring.application.name=harbour",
                            "tidings.broker.type=" + transport,
                            "spring.tidings.broker.uri=amqp://127.0.0.1")
                    .run(context -> assertThat(context)
                            .getFailure()
                            .rootCause()
                            .hasMessageContainingAll("is not set", "indentation", "profile", "tests"));
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 6);
    }
}
