package dev.tidings.internal.handler;

import dev.tidings.Command;
import dev.tidings.CommandHandler;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.internal.store.Answers;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;

/** Gives tests of other packages the handler behind {@link Subscription#answer}. */
public final class Answering {

    private Answering() {}

    public static <R, C extends Record & Command<R>> MessageHandler<C> of(
            Class<C> command, CommandHandler<C, R> handler, Answers answers, MessageFormat format) {
        var replies = MessageTypes.of(MessageTypes.repliesTo(command), NothingToUndo.class);
        return new AnswerCommand<C, R>(handler, replies, answers, format, message -> null);
    }
}
