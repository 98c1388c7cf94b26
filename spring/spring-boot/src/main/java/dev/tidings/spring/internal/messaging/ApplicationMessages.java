package dev.tidings.spring.internal.messaging;

import static java.util.Comparator.comparing;

import dev.tidings.internal.consumer.Subtypes;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageType.Kind;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The messages that this application sends and receives. */
public final class ApplicationMessages {

    private final String application;
    private final MessageTypes types;
    private final Set<String> received = new HashSet<>();

    /**
     * @param application the name of the application
     * @param declared all message types of the application
     * @param handled the types that have a handler
     */
    ApplicationMessages(
            String application,
            MessageTypes eventClasses,
            Collection<Class<?>> declared,
            Collection<Class<?>> handled) {
        this.application = application;
        var all = new ArrayList<>(declared);
        all.addAll(handled);
        for (var type : eventClasses.all()) all.add(type.javaClass());
        this.types = eventClasses.resolve(all);
        var answers = new HashSet<String>();
        for (var type : Subtypes.including(types, handled).all()) {
            received.add(type.name());
            if (type.kind() == Kind.COMMAND)
                for (var answer : MessageTypes.of(MessageTypes.repliesTo(type.dataClass()))
                        .all()) answers.add(answer.name());
        }
        // A reply to another service's command returns to a saga of this application.
        for (var type : types.all())
            if (type.kind() == Kind.REPLY && !answers.contains(type.name())) received.add(type.name());
    }

    public List<MessageType> sent() {
        return types.all().stream()
                .filter(type -> !received.contains(type.name()) || isOwn(type))
                .sorted(comparing(MessageType::name))
                .toList();
    }

    /** Returns whether this application publishes the event: {@code order-service} owns {@code order.placed}. */
    private boolean isOwn(MessageType type) {
        var owner = type.name().substring(0, type.name().indexOf('.'));
        return type.kind() == Kind.EVENT && (application + "-").startsWith(owner + "-");
    }

    public List<MessageType> received() {
        return types.all().stream()
                .filter(type -> received.contains(type.name()))
                .sorted(comparing(MessageType::name))
                .toList();
    }
}
