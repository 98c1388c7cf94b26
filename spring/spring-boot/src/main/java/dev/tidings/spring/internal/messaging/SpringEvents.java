package dev.tidings.spring.internal.messaging;

import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.spring.internal.transaction.SpringTransaction;
import dev.tidings.spring.internal.transaction.TransactionalPublisher;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.PriorityOrdered;

/** Publishes each declared event that goes through Spring's {@code ApplicationEventPublisher}, in the caller's transaction. */
final class SpringEvents implements ApplicationListener<ApplicationEvent>, PriorityOrdered {

    private final LateBean<EventClasses> classes;
    private final LateBean<Publisher> publisher;
    private final List<Class<?>> local;

    SpringEvents(ObjectProvider<EventClasses> classes, ObjectProvider<Publisher> publisher, List<Class<?>> local) {
        this.local = local;
        this.classes = new LateBean<>(classes::getObject);
        this.publisher = new LateBean<>(publisher::getObject);
    }

    @Override
    public void onApplicationEvent(ApplicationEvent raised) {
        Object event = raised instanceof PayloadApplicationEvent<?> wrapper ? wrapper.getPayload() : raised;
        if (!isDeclared(event) || local.stream().anyMatch(type -> type.isInstance(event))) return;
        if (TransactionalPublisher.isHandling(event)) {
            // A record goes on to local listeners, and publishing it would never end. Another object may have changed.
            if (event instanceof Record) return;
            throw new IllegalStateException(
                    "A handler has raised the " + event.getClass().getName() + " that it received."
                            + " To publish it again, call the Publisher. To reach only local listeners, add its class to tidings.local-events.");
        }
        var transaction = SpringTransaction.writing();
        if (transaction != null) transaction.events().raised(event);
        publisher.get().publish(event);
    }

    private boolean isDeclared(Object event) {
        var type = event.getClass();
        // Spring's own events come while beans are created.
        if (event instanceof ApplicationEvent && type.getName().startsWith("org.springframework.")) return false;
        return type.isAnnotationPresent(EventType.class)
                || type.isAnnotationPresent(CommandType.class)
                || classes.get().covers(event);
    }

    /** Comes before local listeners, which may change the event or raise later ones. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Stays on the thread of the transaction, even if the application's multicaster has an executor. */
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }
}
