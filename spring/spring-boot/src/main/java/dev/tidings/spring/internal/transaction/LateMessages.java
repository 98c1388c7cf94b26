package dev.tidings.spring.internal.transaction;

import dev.tidings.Publisher;
import dev.tidings.Transaction;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.TransactionCommands;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.PendingBatch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * The messages of the callbacks after a transaction, such as an {@code AFTER_COMMIT} listener. Their SQL runs on the
 * connection of the ended transaction, and commits with its return to auto-commit. Spring only logs their exceptions. So
 * once they have written rows, a refused publish would leave these rows alone, and the messages join them instead. It
 * belongs to the thread of the transaction.
 */
public final class LateMessages {
    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    static final String ADVICE = "Make the method @Transactional(propagation = REQUIRES_NEW)";

    private final TransactionConnection connection;
    private final TransactionStatus transaction;
    private final @Nullable PersistenceContext entities;

    private @Nullable OwnedTransaction messages;
    private boolean mayHaveRows;

    LateMessages(
            TransactionConnection connection, TransactionStatus transaction, @Nullable PersistenceContext entities) {
        this.transaction = transaction;
        this.connection = connection;
        this.entities = entities;
    }

    void beforeStatement(String sql) {
        mayHaveRows |= !TransactionCommands.begins(sql, "select");
    }

    /** A pool without auto-commit rolls the rows back. Spring has no public way to tell. */
    private boolean hasLastingRows() throws SQLException {
        var open = connection.target();
        if (open.getAutoCommit()) return mayHaveRows;
        var fields = new DirectFieldAccessor(((DefaultTransactionStatus) transaction).getTransaction());
        var restores = "mustRestoreAutoCommit";
        if (!fields.isReadableProperty(restores) || !Boolean.TRUE.equals(fields.getPropertyValue(restores)))
            return false;
        try (var statement = open.prepareStatement("select pg_current_xact_id_if_assigned() is not null");
                var row = statement.executeQuery()) {
            return row.next() && row.getBoolean(1);
        }
    }

    /** Returns null if a refusal leaves no rows behind, or if the message would belong to entities that nobody saves. */
    public @Nullable Transaction join(Function<Supplier<Connection>, PendingBatch> hold) {
        if (!DatabaseOutage.ask(this::hasLastingRows) || hasUnsavedEntities()) return null;
        if (messages != null) return messages;
        log.warn(
                "publish after the end of its transaction; a failure can separate the message from its rows. {}",
                ADVICE);
        messages = new OwnedTransaction(connection::target, () -> false);
        hold.apply(messages).release();
        return messages;
    }

    private boolean hasUnsavedEntities() {
        return entities != null && entities.isDirty();
    }

    /** Only logs a failure, because the caller's own transaction has its outcome already. */
    void end() {
        var published = messages;
        if (published == null) return;
        try {
            var open = connection.target();
            if (!open.getAutoCommit()) {
                if (published.failures().takeOfPublish() == null) open.commit();
                else {
                    open.rollback();
                    log.error(
                            "publish failed after the end of its transaction; the listeners' rows are rolled back. {}",
                            ADVICE);
                }
            }
            published.committed();
            if (hasUnsavedEntities())
                log.error(
                        "publish after the end of its transaction; Spring does not save the changed entities. {}",
                        ADVICE);
        } catch (SQLException | RuntimeException e) {
            log.error("cannot commit the work after the end of a transaction: {}. {}", LogText.of(e), ADVICE);
        }
    }
}
