package dev.tidings.spring.internal.messaging;

import static java.util.Comparator.comparing;

import dev.tidings.Command;
import dev.tidings.internal.subscription.Subtypes;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageType.Kind;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.core.ResolvableType;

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
        var answers = new HashSet<Class<?>>();
        for (var type : Subtypes.including(types, handled).all()) {
            received.add(type.name());
            // The reply need not be a message type: a handler for Command<Void> sends none.
            var reply = ResolvableType.forClass(Command.class, type.javaClass()).resolveGeneric(0);
            if (type.kind() == Kind.COMMAND && reply != null) answers.add(reply);
        }
        // A reply to another service's command returns to a saga of this application.
        for (var type : types.all())
            if (type.kind() == Kind.REPLY
                    && answers.stream().noneMatch(each -> each.isAssignableFrom(type.javaClass())))
                received.add(type.name());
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
