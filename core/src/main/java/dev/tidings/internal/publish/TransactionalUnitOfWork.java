package dev.tidings.internal.publish;

import dev.tidings.Correlation;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.Transactions.Begun;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs work in a database transaction. It collects the messages, and hands them to the strategy just before the commit.
 */
final class TransactionalUnitOfWork implements UnitOfWork, UsedKeys.Holder {

    private final Transactions transactions;
    private final MessageFactory factory;
    private final PublishStrategy strategy;

    TransactionalUnitOfWork(Transactions transactions, MessageFactory factory, PublishStrategy strategy) {
        this.transactions = transactions;
        this.factory = factory;
        this.strategy = strategy;
    }

    @Override
    public <R extends @Nullable Object> R call(@Nullable Correlation correlation, Work<R> work) throws Exception {
        return callAll(batch -> batch.part(correlation, work));
    }

    @Override
    public <R extends @Nullable Object> R callAll(BatchWork<R> work) throws Exception {
        var own = new AtomicReference<@Nullable PendingBatch>();
        R result = transactions.call(transaction -> {
            var shared = transaction.heldMessages(this::hold);
            if (shared != null) return work.run(new Parts(transaction, shared));
            var held = hold(transaction);
            R value = work.run(new Parts(transaction, held));
            if (!held.isEmpty()) transaction.beforeCommit(held::release);
            own.set(held);
            return value;
        });
        var committed = own.get();
        if (committed != null) committed.committed();
        return result;
    }

    @Override
    public UnitOfWork through(UnaryOperator<Transactions> wrapper) {
        return new TransactionalUnitOfWork(wrapper.apply(transactions), factory, strategy);
    }

    @Override
    public Interception interception() {
        return factory.interception();
    }

    @Override
    public @Nullable UsedKeys usedKeys() {
        return transactions instanceof UsedKeys.Holder holder ? holder.usedKeys() : null;
    }

    private PendingBatch hold(Supplier<Connection> connection) {
        return new TransactionBatch(factory, strategy, connection);
    }

    private final class Parts implements Batch {

        private final Begun transaction;
        private final PendingBatch held;

        Parts(Begun transaction, PendingBatch held) {
            this.transaction = transaction;
            this.held = held;
        }

        @Override
        public Connection connection() {
            return transaction.get();
        }

        @Override
        public void setMuted(boolean isMuted) {
            held.setMuted(isMuted);
        }

        @Override
        public <R extends @Nullable Object> R part(@Nullable Correlation correlation, Work<R> work) throws Exception {
            int before = held.size();
            try {
                return UsedKeys.in(held, () -> new OpenTransaction(held, transaction, correlation).run(work));
            } catch (Exception | Error e) {
                held.removeAfter(before);
                throw e;
            }
        }
    }
}
