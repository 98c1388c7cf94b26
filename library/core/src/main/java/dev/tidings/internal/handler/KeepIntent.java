package dev.tidings.internal.handler;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Transaction;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.transaction.OwnedTransaction;

/**
 * Runs the intent of a command in a transaction of its own, before the handler has an effect elsewhere. Thread-safe.
 *
 * <p>It also stores that the command has begun, so that a compensation calls its handler even if the command never
 * committed. The intent runs once for each step of a saga. For a compensation it runs before each attempt that has
 * something to undo.
 */
record KeepIntent<C>(MessageHandler<? super C> intent, Answers answers) implements MessageHandler<C> {

    @Override
    public void on(Message<C> message, Transaction tx) throws Exception {
        var address = ReturnAddress.of(message);
        if (address == null) {
            keep(message, tx);
            return;
        }
        var entry = answers.open(tx.connection(), address.saga(), address.step());
        if (address.undoes()) {
            if (entry.needsUndoing(address.round()) && !AnswerCommand.asksForReply(message, address, entry))
                keep(message, tx);
            return;
        }
        if (AnswerCommand.lacksReply(message)) return; // it only asks for its reply
        if (entry.begun() || entry.done() != null || entry.undone() != null) return;
        OwnedTransaction.deriveIds(tx, StableIds.Origin.ofStep(address.saga(), address.step(), "intend"));
        keep(message, tx);
        answers.keep(tx.connection(), address.saga(), address.step(), entry.begin());
    }

    private void keep(Message<C> message, Transaction tx) throws Exception {
        intent.on(AnswerCommand.castMessage(message), tx);
    }
}
