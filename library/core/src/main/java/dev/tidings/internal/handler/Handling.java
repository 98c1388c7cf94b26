package dev.tidings.internal.handler;

import static java.util.Objects.requireNonNull;

import dev.tidings.BatchHandler;
import dev.tidings.CommandHandler;
import dev.tidings.MessageHandler;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.transaction.TransactionSettings;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The handler of one message type, before it gets its store and format. Immutable. */
public final class Handling {

    private final Binding binding;
    private final UnaryOperator<MessageHandler<?>> around;
    private final @Nullable Class<?> replies;
    private final boolean intends;
    private final AllowedReplies allowed;
    private final @Nullable Lists lists;

    /** @param handler null if a wrapper must see each message */
    private record Lists(@Nullable BatchHandler<?> handler) {}

    private interface Binding {
        Bound to(@Nullable Answers answers, MessageFormat format, MessageTypes types, AllowedReplies allowed);
    }

    /**
     * A handler that is ready to run.
     *
     * @param intent commits before the handler runs; null for none
     * @param repeat sends the stored answer to a duplicate; null unless the handler answers commands
     * @param context null if a message runs in its own context
     */
    public record Bound(
            @Nullable MessageHandler<?> intent,
            Guarded handler,
            @Nullable MessageHandler<?> repeat,
            @Nullable KeptContext context,
            TransactionSettings settings,
            boolean isBookkeeping) {

        Bound(@Nullable MessageHandler<?> intent, Guarded handler, MessageHandler<?> repeat) {
            this(intent, handler, repeat, null, TransactionSettings.DEFAULT, false);
        }

        Bound around(UnaryOperator<MessageHandler<?>> wrapping) {
            return new Bound(
                    intent == null ? null : wrapping.apply(intent),
                    (permit, incoming) -> wrapping.apply(handler.by(permit, incoming)),
                    repeat,
                    context,
                    settings,
                    isBookkeeping);
        }
    }

    /** The permit of a circuit breaker, which hears how the application's code has ended. */
    public interface Guard {
        <T> MessageHandler<T> around(MessageHandler<T> handler);

        <C, R> CommandHandler<C, R> aroundAnswering(CommandHandler<C, R> handler);
    }

    /** Creates the handler for one attempt. The circuit breaker sees only the application's own code. */
    public interface Guarded {
        /** @param incoming the message in bytes, with the address for its reply */
        MessageHandler<?> by(Guard permit, IncomingMessage incoming);
    }

    /** @param replies null if nothing is answered */
    private Handling(
            Binding binding, UnaryOperator<MessageHandler<?>> around, @Nullable Class<?> replies, boolean intends) {
        this(binding, around, replies, intends, AllowedReplies.TEMPORARY, null);
    }

    private Handling(
            Binding binding,
            UnaryOperator<MessageHandler<?>> around,
            @Nullable Class<?> replies,
            boolean intends,
            AllowedReplies allowed,
            @Nullable Lists lists) {
        this.lists = lists;
        this.allowed = allowed;
        this.binding = binding;
        this.around = around;
        this.replies = replies;
        this.intends = intends;
    }

    public static Handling by(MessageHandler<?> handler) {
        var context = handler instanceof KeptContext kept ? kept : null;
        return by(handler, context, settingsOf(handler));
    }

    public static <T> Handling ofLists(BatchHandler<T> handler) {
        MessageHandler<T> alone = (message, tx) -> handler.on(List.of(message), tx);
        var single = by(alone, null, settingsOf(handler));
        return new Handling(single.binding, single.around, null, false, single.allowed, new Lists(handler));
    }

    private static TransactionSettings settingsOf(Object handler) {
        return handler instanceof TransactionSettings.Declared declared
                ? declared.transactionSettings()
                : TransactionSettings.DEFAULT;
    }

    private static Handling by(MessageHandler<?> handler, @Nullable KeptContext context, TransactionSettings settings) {
        return new Handling(
                (answers, format, types, allowed) ->
                        new Bound(null, (permit, incoming) -> permit.around(handler), null, context, settings, false),
                UnaryOperator.identity(),
                null,
                false);
    }

    public static Handling keptBy(Bookkeeper keeper) {
        return new Handling(
                (answers, format, types, allowed) -> boundTo(keeper), UnaryOperator.identity(), null, false);
    }

    public static Bound boundTo(Bookkeeper keeper) {
        Guarded handler =
                (permit, incoming) -> (MessageHandler<Object>) (message, tx) -> keeper.on(message, incoming, tx);
        return new Bound(null, handler, null, null, TransactionSettings.DEFAULT, true);
    }

    /** @param intent null for none */
    public static <C, R> Handling answeringBy(
            Class<C> command,
            @Nullable MessageHandler<? super C> intent,
            CommandHandler<? super C, ? extends R> handler) {
        var replies = MessageTypes.repliesTo(command);
        var unused = MessageTypes.of(replies); // refuses an invalid type early
        return new Handling(
                (answers, format, types, allowed) -> {
                    var kept = requireNonNull(answers, "answers");
                    return new Bound(
                            intent == null ? null : new KeepIntent<C>(intent, kept),
                            (permit, incoming) -> new AnswerCommand<C, R>(
                                    permit.aroundAnswering(handler),
                                    types,
                                    kept,
                                    format,
                                    message -> allowed.addressOf(incoming.properties(), message)),
                            new AnswerCommand<C, R>(handler, types, kept, format, message -> null).again());
                },
                UnaryOperator.identity(),
                replies,
                intent != null);
    }

    public Handling around(UnaryOperator<MessageHandler<?>> wrapping) {
        return around(wrapping, null);
    }

    /** @param ofLists does the same for a list; null if lists must have one message */
    public Handling around(
            UnaryOperator<MessageHandler<?>> wrapping, @Nullable UnaryOperator<BatchHandler<?>> ofLists) {
        var inner = listHandler();
        var wrapped = lists == null ? null : new Lists(inner == null || ofLists == null ? null : ofLists.apply(inner));
        return new Handling(
                binding, handler -> wrapping.apply(around.apply(handler)), replies, intends, allowed, wrapped);
    }

    public boolean takesLists() {
        return lists != null;
    }

    /** Returns null if the handler gets one message at a time. */
    public @Nullable BatchHandler<?> listHandler() {
        return lists == null ? null : lists.handler();
    }

    public Handling replyingTo(AllowedReplies allowed) {
        return new Handling(binding, around, replies, intends, allowed, lists);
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
    public Bound with(@Nullable Answers answers, MessageFormat format, MessageTypes types) {
        return binding.to(answers, format, types, allowed).around(around);
    }
}
