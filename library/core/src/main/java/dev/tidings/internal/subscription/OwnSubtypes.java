package dev.tidings.internal.subscription;

import dev.tidings.BatchHandler;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.internal.context.CauseMarks;
import dev.tidings.internal.handler.Handling;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the handler of a declared type from getting the subclasses that it has caused. Such a subclass often only reuses
 * the fields, and the handler would loop. Immutable.
 */
public final class OwnSubtypes {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final String mark;
    private final List<String> inherited;

    OwnSubtypes(String queue, Class<?> parent, List<MessageType> inherited) {
        this.mark = CauseMarks.markOf(queue + " " + parent.getName());
        this.inherited = inherited.stream().map(MessageType::name).toList();
    }

    /** Returns the guard for a queue with one handler. */
    public static OwnSubtypes of(String queue, Class<?> parent, MessageTypes known) {
        var subtypes = new Subtypes(known, List.of(parent));
        return new OwnSubtypes(
                queue,
                parent,
                subtypes.all().stream().filter(subtypes::hasDeclaredParent).toList());
    }

    public boolean skips(Message<?> message) {
        boolean isOwn =
                inherited.contains(message.type()) && CauseMarks.on(message).contains(mark);
        if (isOwn) log.debug("subclass skipped, {}; this handler has caused it", message);
        return isOwn;
    }

    /** Runs work whose messages count as caused by the handler. */
    public <R extends @Nullable Object> R marking(Callable<R> work) throws Exception {
        if (inherited.isEmpty()) return work.call();
        return CauseMarks.<R>around(CauseMarks.queue(), List.of(), () -> {
            CauseMarks.add(mark);
            return work.call();
        });
    }

    Handling around(Handling handling) {
        return handling.around(this::aroundSingle, this::aroundList);
    }

    private <T> MessageHandler<T> aroundSingle(MessageHandler<T> handler) {
        return (message, tx) -> {
            CauseMarks.add(mark);
            if (!skips(message)) handler.on(message, tx);
        };
    }

    private <T> BatchHandler<T> aroundList(BatchHandler<T> handler) {
        return (messages, tx) -> {
            CauseMarks.add(mark);
            var others = messages.stream().filter(each -> !skips(each)).toList();
            if (!others.isEmpty()) handler.on(others, tx);
        };
    }
}
