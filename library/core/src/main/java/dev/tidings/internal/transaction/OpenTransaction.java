package dev.tidings.internal.transaction;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.ScheduledMessage;
import dev.tidings.Transaction;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.WorkThread;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link Transaction} that the work gets. It is valid on the thread of the work, until the work returns. */
final class OpenTransaction implements Transaction {

    private final PendingBatch held;
    private final OwnedTransaction owner;
    private final WorkThread work = new WorkThread();
    private final @Nullable Correlation correlation;
    private @Nullable WorkConnection connection;

    /** @param correlation passed on to the messages; null starts a new chain with each */
    OpenTransaction(PendingBatch held, OwnedTransaction owner, @Nullable Correlation correlation) {
        this.held = held;
        this.owner = owner;
        this.correlation = correlation;
    }

    /** Runs the work. Afterwards this object is no longer usable. */
    <R extends @Nullable Object> R run(UnitOfWork.Work<R> toDo) throws Exception {
        try {
            R result = toDo.run(this);
            owner.requireCommittable();
            return result;
        } finally {
            work.end();
        }
    }

    OwnedTransaction owner() {
        return owner;
    }

    @Override
    public Connection connection() {
        work.requireUnderWay();
        if (connection == null) connection = new WorkConnection(owner, work);
        return connection;
    }

    @Override
    public @Nullable Correlation correlation() {
        return correlation;
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        work.requireUnderWay();
        return held.publish(event, correlated(options));
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        work.requireUnderWay();
        return held.publishAll(events, correlated(options));
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options) {
        work.requireUnderWay();
        return held.schedule(due, event, correlated(options));
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options) {
        work.requireUnderWay();
        return held.schedule(delay, event, correlated(options));
    }

    @Override
    public boolean cancel(String id) {
        work.requireUnderWay();
        return held.cancel(id);
    }

    private PublishOptions correlated(PublishOptions options) {
        return correlation == null || options.correlation() != null ? options : options.correlation(correlation);
    }
}
