package dev.tidings.internal.saga;

import dev.tidings.Transaction;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.saga.LocalChange;
import dev.tidings.spi.MessageFormat;
import java.util.UUID;

/** Runs the local steps of one instance in a transaction. Their messages get ids that follow from the step. */
record LocalSteps<S>(UUID saga, Transaction tx, MessageFormat format, SagaMachine.Locals<S> changes)
        implements SagaMachine.Locals<S> {

    @Override
    public void enter(String step, boolean undoes) {
        OwnedTransaction.deriveIds(tx, StableIds.Origin.ofStep(saga.toString(), step, undoes ? "undo" : "do"));
    }

    @Override
    public void requireWritable(Record command) {
        var unused = format.in(tx::connection).encodeData(command);
    }

    @Override
    public S make(LocalChange<S> change, S state) throws Exception {
        return changes.make(change, state);
    }
}
