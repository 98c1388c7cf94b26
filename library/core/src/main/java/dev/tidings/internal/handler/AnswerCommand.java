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
import java.sql.SQLException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a command once for each step of a saga, and sends the answer to the saga. A repeated command gets the stored
 * answer. A command that arrives after its compensation is ignored. Outside a saga, it replies to the requester,
 * and stores no answer. Thread-safe.
 *
 * @param replies all types of the application, because a compensation may have to send the reply to its step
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
        if (address.undoes() || withdraws(message, address, tx)) undo(message, address.ofCompensation(), tx);
        else act(message, address, tx);
    }

    /** Returns whether a command stands for its compensation. After an intent, only the handler can find the reply. */
    private boolean withdraws(Message<C> command, ReturnAddress address, Transaction tx) throws SQLException {
        if (!lacksReply(command)) return false;
        var entry = answers.open(tx.connection(), address.saga(), address.step());
        return entry.done() != null || !entry.needsUndoing(address.round());
    }

    static boolean lacksReply(Message<?> command) {
        return command.extensions().containsKey(ReturnAddress.LACKS_REPLY);
    }

    private void begin(ReturnAddress address, String phase, Transaction tx) {
        KeyedFormat.requireNoErasure(format, tx::connection); // the lock may have taken long
        OwnedTransaction.deriveIds(tx, StableIds.Origin.ofStep(address.saga(), address.step(), phase));
    }

    /** Returns whether a compensation must not run, because its saga has made it without a reply that exists. */
    static boolean asksForReply(Message<?> compensation, ReturnAddress address, Entry entry) {
        return lacksReply(compensation) && entry.done() != null && !entry.isUndone(address.round());
    }

    /** Returns a handler that only sends a stored answer. */
    MessageHandler<C> again() {
        return (message, tx) -> {
            var address = ReturnAddress.of(message);
            if (address == null) return;
            var entry = answers.open(tx.connection(), address.saga(), address.step());
            boolean undoes = address.undoes() || lacksReply(message);
            var undone = entry.undone();
            if (undoes ? asksForReply(message, address, entry) : undone == null) answerStep(address, entry, tx);
            else if (undoes && undone != null) answer(address.ofCompensation(), undone, tx);
        };
    }

    private void replyOutsideSaga(Message<C> message, Transaction tx) throws Exception {
        var reply = handle(message, tx);
        var address = requester.apply(message);
        if (address == null) return;
        requireNonNull(reply, "the handler has returned null, and the requester expects a reply");
        tx.publish(reply, address.onto(PublishOptions.none()));
    }

    private void act(Message<C> message, ReturnAddress address, Transaction tx) throws Exception {
        long seen = OwnedTransaction.seenChangesIn(tx);
        var opened = answers.openAndCount(tx.connection(), address.saga(), address.step());
        var entry = opened.entry();
        begin(address, "do", tx);
        if (entry.undone() != null) {
            log.info("command ignored, {}; its compensation came first", message);
            return; // nobody waits for an answer any more
        }
        if (entry.done() != null) {
            answerStep(address, entry, tx);
            return;
        }
        var reply = handle(message, tx);
        boolean hasWritten = entry.begun()
                || OwnedTransaction.seenChangesIn(tx) != seen
                || answers.changedRows(tx.connection()) != opened.changedRows();
        if (hasWritten) entry = entry.begin();
        keep(address, entry.done(kept(reply, tx)), tx);
        answerStep(address, reply, hasWritten, tx);
    }

    private void answerStep(ReturnAddress address, Entry entry, Transaction tx) {
        var done = entry.done();
        if (done != null) answerStep(address, reply(done, tx), entry.begun(), tx);
    }

    private static void answerStep(ReturnAddress address, Record reply, boolean hasWritten, Transaction tx) {
        var options = address.ofStep().onto(PublishOptions.none());
        tx.publish(reply, hasWritten ? options.extension(ReturnAddress.WROTE, "true") : options);
    }

    private void undo(Message<C> message, ReturnAddress address, Transaction tx) throws Exception {
        var entry = answers.open(tx.connection(), address.saga(), address.step());
        begin(address, "undo " + address.round(), tx);
        if (asksForReply(message, address, entry)) {
            answerStep(address, entry, tx);
            return;
        }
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
