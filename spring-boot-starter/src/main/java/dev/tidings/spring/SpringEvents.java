package dev.tidings.spring;

import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Publisher;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.PriorityOrdered;

/** Publishes each declared event that goes through Spring's {@code ApplicationEventPublisher}, in the caller's transaction. */
final class SpringEvents implements ApplicationListener<ApplicationEvent>, PriorityOrdered {

    private final LateBean<EventClasses> classes;
    private final LateBean<Publisher> publisher;

    SpringEvents(ObjectProvider<EventClasses> classes, ObjectProvider<Publisher> publisher) {
        this.classes = new LateBean<>(classes::getObject);
        this.publisher = new LateBean<>(publisher::getObject);
    }

    @Override
    public void onApplicationEvent(ApplicationEvent raised) {
        Object event = raised instanceof PayloadApplicationEvent<?> wrapper ? wrapper.getPayload() : raised;
        // A handler may pass its event on to local listeners. Publishing that would never end.
        if (!isDeclared(event) || TransactionalPublisher.isHandling(event)) return;
        var transaction = SpringTransaction.writing();
        if (transaction != null) transaction.events().raised(event);
        publisher.get().publish(event);
    }

    private boolean isDeclared(Object event) {
        var type = event.getClass();
        if (type.getName().startsWith("org.springframework.")) return false; // these come while beans are created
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
