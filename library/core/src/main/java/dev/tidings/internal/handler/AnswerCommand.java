package dev.tidings.internal.handler;

import static java.util.Objects.requireNonNull;

import dev.tidings.CommandHandler;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.Answers.Answer;
import dev.tidings.internal.store.Answers.Entry;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a command once for each step of a saga, and sends the answer to the saga. A repeated command gets the stored
 * answer. A command that arrives after its compensation is ignored. Outside a saga, it replies to the requester,
 * and stores no answer. Thread-safe.
 *
 * @param requester gives null if no requester gets a reply
 */
record AnswerCommand<C, R>(
        CommandHandler<? super C, ? extends R> handler,
        MessageTypes replies,
        Answers answers,
        MessageFormat format,
        Function<Message<?>, @Nullable ReplyAddress> requester)
        implements MessageHandler<C> {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    @Override
    public void on(Message<C> message, Transaction tx) throws Exception {
        var address = ReturnAddress.of(message);
        if (address == null) {
            replyOutsideSaga(message, tx);
            return;
        }
        var entry = answers.open(tx.connection(), address.saga(), address.step());
        KeyedFormat.requireNoErasure(format, tx::connection); // the lock may have taken long
        var phase = address.undoes() ? "undo " + address.round() : "do";
        OwnedTransaction.deriveIds(tx, StableIds.Origin.ofStep(address.saga(), address.step(), phase));
        if (address.undoes()) undo(message, address, entry, tx);
        else act(message, address, entry, tx);
    }

    /** Returns a handler that only sends a stored answer. */
    MessageHandler<C> again() {
        return (message, tx) -> {
            var address = ReturnAddress.of(message);
            if (address == null) return;
            var entry = answers.open(tx.connection(), address.saga(), address.step());
            var kept = address.undoes() ? entry.undone() : entry.undone() == null ? entry.done() : null;
            if (kept != null) answer(address, kept, tx);
        };
    }

    private void replyOutsideSaga(Message<C> message, Transaction tx) throws Exception {
        var reply = handle(message, tx);
        var address = requester.apply(message);
        if (address == null) return;
        requireNonNull(reply, "the handler has returned null, and the requester expects a reply");
        tx.publish(reply, address.onto(PublishOptions.none()));
    }

    private void act(Message<C> message, ReturnAddress address, Entry entry, Transaction tx) throws Exception {
        if (entry.undone() != null) {
            log.info("command ignored, {}; its compensation came first", message);
            return; // nobody waits for an answer any more
        }
        if (entry.done() != null) {
            answer(address, requireNonNull(entry.done()), tx);
            return;
        }
        var reply = handle(message, tx);
        keep(address, entry.done(kept(reply, tx)), tx);
        answer(address, reply, tx);
    }

    private void undo(Message<C> message, ReturnAddress address, Entry entry, Transaction tx) throws Exception {
        if (entry.isUndone(address.round())) {
            answer(address, requireNonNull(entry.undone()), tx);
            return;
        }
        var reply = entry.needsUndoing(address.round()) ? handle(message, tx) : new NothingToUndo();
        keep(address, entry.undone(kept(reply, tx), address.round()), tx);
        answer(address, reply, tx);
    }

    private Record handle(Message<C> message, Transaction tx) throws Exception {
        return (Record) handler.on(castMessage(message), tx);
    }

    @SuppressWarnings("unchecked") // the message is only read, and each C is a T
    static <T, C extends T> Message<T> castMessage(Message<C> message) {
        return (Message<T>) message;
    }

    private void keep(ReturnAddress address, Entry entry, Transaction tx) throws Exception {
        LastWrites.held(tx.connection(), () -> {
            answers.keep(tx.connection(), address.saga(), address.step(), entry);
            return entry;
        });
    }

    private Answer kept(Record reply, Transaction tx) {
        return new Answer(
                replies.typeOf(reply.getClass()).name(),
                format.in(tx::connection).encodeData(reply));
    }

    private void answer(ReturnAddress address, Answer kept, Transaction tx) {
        answer(address, reply(kept, tx), tx);
    }

    /** Another version of the application may have stored the answer. */
    private Record reply(Answer kept, Transaction tx) {
        var type = replies.named(kept.type());
        if (type == null) throw unfit(kept, "no reply of this version has that type", null);
        try {
            return format.in(tx::connection).decodeData(kept.data(), type.dataClass());
        } catch (InvalidMessageException e) {
            throw unfit(kept, e.getMessage(), e);
        }
    }

    private static OtherVersionException unfit(Answer kept, @Nullable String why, @Nullable Throwable cause) {
        return new OtherVersionException(
                OtherVersionException.KEPT_ANSWER,
                "the answer " + LogText.of(kept.type()) + " was stored by another version of this application: " + why,
                cause);
    }

    private static void answer(ReturnAddress address, Record reply, Transaction tx) {
        tx.publish(reply, address.onto(PublishOptions.none()));
    }
}
