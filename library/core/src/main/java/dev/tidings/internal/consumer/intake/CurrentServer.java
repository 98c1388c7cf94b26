package dev.tidings.internal.consumer.intake;

import dev.tidings.internal.store.OrderRecords;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The database server on which this instance has learned that a message is done. A failover may lose that commit without
 * any error, so work that relies on it commits only on the same server (ADR 27). Thread-safe.
 */
public final class CurrentServer {

    /** An older answer would make a handler run twice after a harmless restart. */
    private static final Duration TRUSTED_FOR = Duration.ofSeconds(1);

    private final OrderRecords records;
    private final Environment environment;
    private final Lock asking = new ReentrantLock();
    private volatile long last;
    private volatile long trustedUntil;

    /**
     * The server from before a message's admission.
     *
     * @param isRequired whether the message has a predecessor
     */
    record Mark(long server, boolean isRequired) {
        static final Mark NONE = new Mark(0, false);
    }

    CurrentServer(OrderRecords records, Environment environment) {
        this.records = records;
        this.environment = environment;
        this.trustedUntil = environment.nanoTime();
    }

    /** Returns the last answer of the store, or 0. */
    long last() {
        return last;
    }

    long ask() throws SQLException {
        if (isTrusted()) return last;
        asking.lock();
        try {
            if (!isTrusted()) {
                last = records.server();
                trustedUntil = environment.nanoTime() + TRUSTED_FOR.toNanos();
            }
            return last;
        } finally {
            asking.unlock();
        }
    }

    private boolean isTrusted() {
        return environment.nanoTime() - trustedUntil < 0;
    }

    void distrust() {
        trustedUntil = environment.nanoTime();
    }

    /** Keeps the transaction from committing on another server than that of the messages' predecessors. */
    void require(Connection transaction, List<InboundMessage> messages) throws SQLException {
        long required = 0;
        for (var each : messages) {
            var mark = each.serverMark();
            if (!mark.isRequired() || mark.server() == required) continue;
            required = mark.server();
            require(transaction, required);
        }
    }

    void require(Connection transaction, long server) throws SQLException {
        LastWrites.held(transaction, () -> {
            records.requireServer(transaction, server);
            return server;
        });
    }
}
