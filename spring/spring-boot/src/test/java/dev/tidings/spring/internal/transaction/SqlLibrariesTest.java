package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.Insert;
import org.jdbi.v3.core.Jdbi;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** The guide's examples for jOOQ, Jdbi and MyBatis. Argo gets a berth, and Vasa's is rolled back. */
@Tag("faults")
class SqlLibrariesTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void jooq_publishes_in_its_own_transactions() {
        onlyArgoStays(context -> {
            var tidings = context.getBean(Tidings.class);
            var jooq = DSL.using(context.getBean(DataSource.class), SQLDialect.POSTGRES);
            // snippet: jooq
            jooq.transaction(outer -> {
                outer.dsl().execute("insert into berth values ('Argo')");
                outer.dsl().connection(connection -> tidings.join(connection).publish(new LogWritten("Argo")));
                try {
                    outer.dsl().transaction(nested -> {
                        nested.dsl().execute("insert into berth values ('Vasa')");
                        nested.dsl()
                                .connection(
                                        connection -> tidings.join(connection).publish(new LogWritten("Vasa")));
                        throw new IllegalStateException("no room");
                    });
                } catch (IllegalStateException e) {
                    // Vasa's row and event are rolled back.
                }
            });
            // end
        });
    }

    @Test
    void jdbi_publishes_in_its_own_transactions() {
        onlyArgoStays(context -> {
            var tidings = context.getBean(Tidings.class);
            var jdbi = Jdbi.create(context.getBean(DataSource.class));
            // snippet: jdbi
            jdbi.useTransaction(handle -> {
                var tx = tidings.join(handle.getConnection());
                handle.execute("insert into berth values ('Argo')");
                tx.publish(new LogWritten("Argo"));

                handle.savepoint("nested");
                handle.execute("insert into berth values ('Vasa')");
                tx.publish(new LogWritten("Vasa"));
                handle.rollbackToSavepoint("nested");
            });
            // end
        });
    }

    @Test
    void mybatis_publishes_in_the_transactions_of_spring() {
        onlyArgoStays(context -> {
            var factory = new SqlSessionFactoryBean();
            factory.setDataSource(context.getBean(DataSource.class));
            var sessions = new SqlSessionTemplate(requireNonNull(factory.getObject()));
            sessions.getConfiguration().addMapper(Berths.class);
            var mapper = sessions.getMapper(Berths.class);
            var publisher = context.getBean(Publisher.class);
            var transactionManager = context.getBean(PlatformTransactionManager.class);
            // snippet: mybatis
            var transaction = new TransactionTemplate(transactionManager);
            transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            transaction.executeWithoutResult(outer -> {
                mapper.insert("Argo");
                publisher.publish(new LogWritten("Argo"));
                transaction.executeWithoutResult(nested -> {
                    mapper.insert("Vasa");
                    publisher.publish(new LogWritten("Vasa"));
                    nested.setRollbackOnly();
                });
            });
            // end
        });
    }

    @Test
    void a_library_that_ends_the_transaction_of_spring_early_takes_the_messages_along() {
        onlyArgoStays(context -> {
            var jooq = DSL.using(
                    new TransactionAwareDataSourceProxy(context.getBean(DataSource.class)), SQLDialect.POSTGRES);
            Consumer<String> berth = ship -> jooq.transaction(own -> {
                own.dsl().execute("insert into berth values (?)", ship);
                context.getBean(Publisher.class).publish(new LogWritten(ship));
                if (ship.equals("Vasa")) throw new IllegalStateException("no room");
            });
            new TransactionTemplate(context.getBean(PlatformTransactionManager.class)).executeWithoutResult(status -> {
                assertThatThrownBy(() -> berth.accept("Vasa")).hasMessage("no room");
                berth.accept("Argo");
                status.setRollbackOnly();
            });
        });
    }

    private void onlyArgoStays(ContextConsumer<AssertableApplicationContext> example) {
        database.under(harbour.application(), 4).run(example.andThen(context -> {
            assertThat(database.berths()).containsExactly("Argo");
            assertThat(harbour.entriesAfterAll(database)).containsExactly("Argo");
        }));
    }

    interface Berths {
        @Insert("insert into berth values (#{ship})")
        void insert(String ship);
    }
}
