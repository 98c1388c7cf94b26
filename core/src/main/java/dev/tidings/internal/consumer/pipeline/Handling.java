package dev.tidings.internal.consumer.pipeline;

import static java.util.Objects.requireNonNull;

import dev.tidings.CommandHandler;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.transaction.TransactionSettings;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.store.Answers;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The handler of one message type, before it gets its store and format. Immutable. */
public final class Handling {

    private final Binding binding;
    private final UnaryOperator<MessageHandler<?>> around;
    private final @Nullable Class<?> replies;
    private final boolean intends;
    private final AllowedReplies allowed;

    private interface Binding {
        Bound to(@Nullable Answers answers, MessageFormat format, AllowedReplies allowed);
    }

    /**
     * A handler that is ready to run.
     *
     * @param intent commits before the handler runs; null for none
     * @param context null if a message runs in its own context
     */
    record Bound(
            @Nullable MessageHandler<?> intent,
            Guarded handler,
            @Nullable KeptContext context,
            TransactionSettings settings) {

        Bound(@Nullable MessageHandler<?> intent, Guarded handler) {
            this(intent, handler, null, TransactionSettings.DEFAULT);
        }

        Bound around(UnaryOperator<MessageHandler<?>> wrapping) {
            return new Bound(
                    intent == null ? null : wrapping.apply(intent),
                    (permit, properties) -> wrapping.apply(handler.by(permit, properties)),
                    context,
                    settings);
        }
    }

    /** Creates the handler for one attempt. The circuit breaker sees only the application's own code. */
    interface Guarded {
        /** @param properties of the message, with the address for its reply */
        MessageHandler<?> by(BreakerGate.Permit permit, MessageProperties properties);
    }

    /** @param replies null if nothing is answered */
    private Handling(
            Binding binding, UnaryOperator<MessageHandler<?>> around, @Nullable Class<?> replies, boolean intends) {
        this(binding, around, replies, intends, AllowedReplies.TEMPORARY);
    }

    private Handling(
            Binding binding,
            UnaryOperator<MessageHandler<?>> around,
            @Nullable Class<?> replies,
            boolean intends,
            AllowedReplies allowed) {
        this.allowed = allowed;
        this.binding = binding;
        this.around = around;
        this.replies = replies;
        this.intends = intends;
    }

    public static Handling by(MessageHandler<?> handler) {
        var context = handler instanceof KeptContext kept ? kept : null;
        var settings = handler instanceof TransactionSettings.Declared declared
                ? declared.transactionSettings()
                : TransactionSettings.DEFAULT;
        return new Handling(
                (answers, format, allowed) ->
                        new Bound(null, (permit, properties) -> permit.around(handler), context, settings),
                UnaryOperator.identity(),
                null,
                false);
    }

    /** @param intent null for none */
    public static <C, R> Handling answeringBy(
            Class<C> command,
            @Nullable MessageHandler<? super C> intent,
            CommandHandler<? super C, ? extends R> handler) {
        var replies = MessageTypes.repliesTo(command);
        var types = MessageTypes.of(replies, NothingToUndo.class);
        return new Handling(
                (answers, format, allowed) -> {
                    var kept = requireNonNull(answers, "answers");
                    return new Bound(
                            intent == null ? null : new KeepIntent<C>(intent, kept),
                            (permit, properties) -> new AnswerCommand<C, R>(
                                    permit.aroundAnswering(handler),
                                    types,
                                    kept,
                                    format,
                                    message -> allowed.addressOf(properties, message)));
                },
                UnaryOperator.identity(),
                replies,
                intent != null);
    }

    public Handling around(UnaryOperator<MessageHandler<?>> wrapping) {
        return new Handling(binding, handler -> wrapping.apply(around.apply(handler)), replies, intends, allowed);
    }

    public Handling replyingTo(AllowedReplies allowed) {
        return new Handling(binding, around, replies, intends, allowed);
    }

    /** Returns the type of the replies, or null if there are none. */
    public @Nullable Class<?> replies() {
        return replies;
    }

    /** Returns whether an intent commits before the handler runs. */
    public boolean intends() {
        return intends;
    }

    /** @param answers null only if nothing is answered */
    Bound with(@Nullable Answers answers, MessageFormat format) {
        return binding.to(answers, format, allowed).around(around);
    }
}
