package dev.tidings.internal.consumer;

import dev.tidings.BatchHandler;
import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.internal.consumer.pipeline.Handling;
import dev.tidings.internal.publish.OwnedTransaction;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the handler of a concrete class from getting the subclasses that it has published itself. Such a subclass often
 * only reuses the fields, and the handler would loop. An extension lists the queues that the event comes from.
 *
 * @param inherited the subclasses that the handler gets
 */
record OwnSubtypes(String queue, List<Class<?>> inherited) {
    private static final String EXTENSION = "tidingsvia";

    Handling around(Handling handling) {
        return handling.around(this::aroundSingle, this::aroundList);
    }

    private <T> MessageHandler<T> aroundSingle(MessageHandler<T> handler) {
        BatchHandler<T> guarded = aroundList((messages, tx) -> handler.on(messages.getFirst(), tx));
        return (message, tx) -> guarded.on(List.of(message), tx);
    }

    private <T> BatchHandler<T> aroundList(BatchHandler<T> handler) {
        return (messages, tx) -> {
            var others = messages.stream()
                    .filter(each -> queuesOf(each).noneMatch(name()::equals))
                    .toList();
            if (others.isEmpty()) return;
            var via = Stream.concat(others.stream().flatMap(this::queuesOf), Stream.of(name()))
                    .distinct()
                    .collect(Collectors.joining(" "));
            var owner = OwnedTransaction.behind(tx);
            if (owner != null)
                owner.markWith((event, options) -> isInherited(event) ? options.extension(EXTENSION, via) : options);
            try {
                handler.on(others, tx);
            } finally {
                if (owner != null) owner.markWith(null);
            }
        };
    }

    private String name() {
        return URLEncoder.encode(queue, StandardCharsets.UTF_8);
    }

    private boolean isInherited(Object event) {
        return inherited.stream().anyMatch(type -> type.isInstance(EventClass.Carrier.unwrap(event)));
    }

    private Stream<String> queuesOf(Message<?> message) {
        var via = message.extensions().get(EXTENSION);
        return via == null || !isInherited(message.data()) ? Stream.of() : Stream.of(via.split(" ", -1));
    }
}
