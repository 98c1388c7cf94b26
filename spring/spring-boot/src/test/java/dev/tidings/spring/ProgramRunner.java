package dev.tidings.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.internal.transaction.Ledger;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs a {@link Program} in one style. Each message has a row in {@code ledger} with the balance 1, and the same id. An
 * action that a style lacks runs only its body.
 *
 * @param spring null for plain Java
 */
public record ProgramRunner(
        Style style,
        Tidings tidings,
        DataSource pool,
        @Nullable Spring spring) {

    private static final AtomicInteger IDS = new AtomicInteger();

    public enum Style {
        JDBC,
        JOIN,
        SPRING_JDBC,
        JPA,
        JPA_WITHOUT_LAZY_POOL;

        public boolean hasEntities() {
            return this == JPA || this == JPA_WITHOUT_LAZY_POOL;
        }
    }

    public record Spring(
            PlatformTransactionManager manager,
            Transaction bean,
            ApplicationEventPublisher events,
            @Nullable EntityManager entities) {}

    public record Undeclared() {}

    public static final class PlannedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    public void inRequest(int seed) throws SQLException {
        inNew(tx -> runWhole(seed, tx));
    }

    public void inHandler(int seed, Transaction tx) {
        runWhole(
                seed,
                style == Style.JOIN
                        ? tidings.join(tx.connection())
                        : spring != null && seed % 2 == 0 ? spring.bean() : tx);
    }

    /** Begins with a row whose id is the seed. A second run makes its balance negative. */
    private void runWhole(int seed, Transaction tx) {
        insert(tx, String.valueOf(seed), 0);
        run(Program.of(seed), seed, tx);
    }

    private void run(List<Program> steps, int seed, Transaction tx) {
        try {
            for (var step : steps) run(step, seed, tx);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void run(Program step, int seed, Transaction tx) throws SQLException {
        var id = seed + "-" + IDS.incrementAndGet();
        var event = new LogWritten(id);
        Consumer<Transaction> body = inner -> run(step.body(), seed, inner);
        switch (step.action()) {
            case INSERT -> insert(tx, id, 0);
            case PUBLISH -> withRow(step, tx, id, () -> tx.publish(event));
            case SCHEDULE -> withRow(step, tx, id, () -> tx.schedule(Duration.ZERO, event));
            case APPEND ->
                withRow(
                        step,
                        tx,
                        id,
                        () -> tidings.events()
                                .append(tx, StreamId.of("log", id), ExpectedVersion.any(), List.of(event)));
            case ENTITY_CALLBACK ->
                persist(id, () -> requireNonNull(spring).bean().publish(event));
            case FLUSH -> flush();
            case LISTENER -> {
                if (spring != null) inListener(step, id, event);
            }
            case SWALLOWED_PUBLISH -> {
                if (spring != null && step.variant() < 20) failUnseen(step, id);
            }
            case THROW -> throw new PlannedException();
            case CATCH -> catching(() -> body.accept(tx));
            case SAVEPOINT, ROLLBACK_TO_SAVEPOINT -> inSavepoint(step, tx, () -> body.accept(tx));
            case JOINED -> tidings.inTransaction(body::accept);
            case NEW -> inNew(body);
            case NESTED -> {
                if (style == Style.SPRING_JDBC)
                    catching(() -> inSpring(TransactionDefinition.PROPAGATION_NESTED, body));
                else body.accept(tx);
            }
            case BEFORE_COMMIT, AFTER_COMMIT -> {
                if (spring == null) body.accept(tx);
                else atCommit(step.action(), body);
            }
        }
    }

    private void withRow(Program step, Transaction tx, String id, Runnable message) {
        if (step.variant() % 2 == 0) message.run();
        if (style.hasEntities() && step.variant() % 3 > 0) persist(id, () -> {});
        else insert(tx, id, 1);
        if (step.variant() % 2 == 1) message.run();
    }

    /** A listener of any phase calls a method that joins the transaction, or begins its own. */
    private void inListener(Program step, String id, LogWritten event) {
        int propagation = step.variant() % 5 == 0
                ? TransactionDefinition.PROPAGATION_REQUIRES_NEW
                : TransactionDefinition.PROPAGATION_REQUIRED;
        Consumer<Transaction> method = tx -> {
            if (step.variant() % 3 == 0) tx.publish(event);
            insertInSpring(id);
            if (step.variant() % 3 > 0) tx.publish(event);
        };
        TransactionalApplicationListener.<String>forPayload(
                        oneOf(TransactionPhase.values(), step.variant()), payload -> inSpring(propagation, method))
                .onApplicationEvent(new PayloadApplicationEvent<>(this, id));
    }

    /** A publish fails where Spring only logs the exception. */
    private void failUnseen(Program step, String id) {
        var beans = requireNonNull(spring);
        Runnable work = () -> {
            insertInSpring(id);
            beans.bean().publish(new Undeclared());
        };
        if (step.variant() % 2 == 0) beans.events().publishEvent(work);
        else
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCompletion() {
                    work.run();
                }
            });
    }

    private void insertInSpring(String id) {
        JdbcClient.create(pool)
                .sql("insert into ledger values (?, 1)")
                .param(id)
                .update();
    }

    private void inSavepoint(Program step, Transaction tx, Runnable body) throws SQLException {
        var random = new SplittableRandom(step.toString().hashCode());
        var detour = random.nextBoolean() ? Detour.NONE : oneOf(Detour.values(), random.nextInt(60));
        var form = oneOf(SqlForm.values(), random.nextInt(60));
        var connection = detour.from(connectionOf(step.variant() % 3, tx));
        // Nobody can flush for a savepoint on the driver's own connection.
        boolean flushes = step.variant() % 5 > 0 || detour == Detour.UNWRAP;
        if (flushes) flush();
        var savepoint = switch (step.variant() % 4) {
            case 0 -> null;
            case 1 -> connection.setSavepoint("same");
            default -> connection.setSavepoint();
        };
        if (savepoint == null) {
            execute(connection, "savepoint old; release old");
            form.run(connection, "SAVEPOINT Same");
        }
        if (!catching(body) || step.action() == Program.Action.ROLLBACK_TO_SAVEPOINT) {
            if (flushes) flush();
            if (step.variant() < 20 && form != SqlForm.AFTER_A_QUERY)
                assertThatThrownBy(() -> execute(connection, "select 1 / 0")).hasStackTraceContaining("by zero");
            if (savepoint == null) form.run(connection, "rollback to savepoint same");
            else connection.rollback(savepoint);
        }
        if (savepoint == null) execute(connection, "release same");
        else connection.releaseSavepoint(savepoint);
    }

    private static <T> T oneOf(T[] choices, int number) {
        return choices[number % choices.length];
    }

    private Connection connectionOf(int way, Transaction tx) {
        if (spring == null || way == 0) return tx.connection();
        var entities = spring.entities();
        if (way == 1 && entities != null)
            return entities.unwrap(Session.class).doReturningWork(connection -> connection);
        return DataSourceUtils.getConnection(pool);
    }

    private void inNew(Consumer<Transaction> body) throws SQLException {
        if (spring != null) inSpring(TransactionDefinition.PROPAGATION_REQUIRES_NEW, body);
        else if (style == Style.JDBC) tidings.inTransaction(body::accept);
        else {
            try (var connection = pool.getConnection()) { // the pool rolls back
                connection.setAutoCommit(false);
                body.accept(tidings.join(connection));
                connection.commit();
            }
        }
    }

    private void inSpring(int propagation, Consumer<Transaction> body) {
        var beans = requireNonNull(spring);
        new TransactionTemplate(beans.manager(), new DefaultTransactionDefinition(propagation))
                .executeWithoutResult(status -> body.accept(beans.bean()));
    }

    private void atCommit(Program.Action when, Consumer<Transaction> body) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                if (when == Program.Action.BEFORE_COMMIT)
                    body.accept(requireNonNull(spring).bean());
            }

            @Override
            public void afterCommit() {
                if (when != Program.Action.AFTER_COMMIT) return;
                var unused = catchThrowable(() -> tidings.inTransaction(body::accept)); // the first commit stays
            }
        });
    }

    private static boolean catching(Runnable body) {
        try {
            body.run();
            return true;
        } catch (PlannedException e) {
            return false;
        }
    }

    private void persist(String id, Runnable callback) {
        var row = new Ledger(id, callback);
        row.balance = 1;
        if (spring != null && spring.entities() != null) spring.entities().persist(row);
    }

    private void flush() {
        if (spring != null && spring.entities() != null) spring.entities().flush();
    }

    private static void insert(Transaction tx, String id, int balance) {
        try {
            execute(
                    tx.connection(),
                    "insert into ledger values ('%s', %d) on conflict (id) do update set balance = -1"
                            .formatted(id, balance));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
