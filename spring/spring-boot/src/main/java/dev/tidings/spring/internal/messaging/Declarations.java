package dev.tidings.spring.internal.messaging;

import dev.tidings.Subscription;
import dev.tidings.internal.saga.SagaOutline;
import dev.tidings.saga.Saga;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;

/** The message types, subscriptions and sagas of the application. */
public record Declarations(
        EventClasses events, List<Class<?>> types, Collection<Subscription> subscriptions, Collection<Saga<?>> sagas) {

    public ApplicationMessages messages(String application) {
        return new ApplicationMessages(application, events.types(), types, handled());
    }

    /** Returns the event classes, the records of the scanned packages, and the handled ones. */
    public MessageTypes messageTypes() {
        var classes = new ArrayList<>(types);
        classes.addAll(handled());
        for (var each : events.types().all()) classes.add(each.javaClass());
        return events.types().resolve(classes);
    }

    Collection<Class<?>> handled() {
        var handled = new LinkedHashSet<Class<?>>();
        for (var subscription : subscriptions) handled.addAll(subscription.handled());
        for (var saga : sagas) {
            handled.add(saga.startEvent());
            handled.addAll(new SagaOutline(saga).awaited());
        }
        return handled;
    }
}
