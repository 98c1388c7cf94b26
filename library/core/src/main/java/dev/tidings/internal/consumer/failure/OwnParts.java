package dev.tidings.internal.consumer.failure;

import dev.tidings.BrokerStatus;
import dev.tidings.Subscription;
import dev.tidings.internal.consumer.pipeline.HandlerCalls;
import dev.tidings.internal.consumer.pipeline.HandlerTimeoutException;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks whether the broker and the database of Tidings work, without any handler. Thread-safe.
 *
 * @param inbox null without a store
 * @param calls with the timeout {@link #ANSWERS_WITHIN}
 */
public record OwnParts(Broker broker, @Nullable Inbox inbox, HandlerCalls calls, Environment environment) {

    /** The timeout for the check of the database. */
    public static final Duration ANSWERS_WITHIN = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final String CHECK = "tidings-check";
    private static final URI SOURCE = URI.create("urn:tidings:check");

    boolean isBrokerConnected() {
        return broker.status() instanceof BrokerStatus.Connected;
    }

    /** Returns whether a transaction like a handler's can commit now. True for an application without a database. */
    boolean doesDatabaseAnswer() {
        try {
            return calls.run(
                    "the check of the database",
                    call -> call.unitOfWork().bookkeeping().callAll(all -> works(all.connection())));
        } catch (Exception e) {
            log.debug("the check of the database failed: {}", LogText.of(e));
            return inbox == null && !(e instanceof HandlerTimeoutException) && !FailureClassifier.isOwnOutage(e);
        }
    }

    /**
     * Writes a row and takes it back. A standby refuses the row. The commit still waits for the disk and for
     * synchronous standbys, because the transaction has written.
     */
    private boolean works(Connection transaction) throws SQLException {
        if (inbox == null) return transaction.isValid((int) ANSWERS_WITHIN.toSeconds());
        var before = transaction.setSavepoint();
        inbox.add(transaction, List.of(new InboxKey(CHECK, SOURCE, CHECK, environment.now())), Map.of());
        transaction.rollback(before);
        return true;
    }
}
