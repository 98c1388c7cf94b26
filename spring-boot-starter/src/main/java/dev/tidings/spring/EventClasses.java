package dev.tidings.spring;

import dev.tidings.EventClass;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.context.ApplicationContext;

/** The application's {@link EventClass} beans and {@code tidings.events}. */
record EventClasses(List<EventClass<?>> all, MessageTypes types) {

    static EventClasses of(TidingsProperties properties, ApplicationContext context) {
        // Spring ignores a misspelt key, and the events would then take the default route.
        if (!properties.events().isEmpty())
            Binder.get(context.getEnvironment())
                    .bind(
                            "tidings.events",
                            Bindable.listOf(EventProperties.class),
                            new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter()));
        var all = new ArrayList<EventClass<?>>();
        for (EventClass<?> bean : context.getBeansOfType(EventClass.class).values()) all.add(bean);
        for (var entry : properties.events()) all.add(entry.declaration(context.getClassLoader()));
        return new EventClasses(
                List.copyOf(all), MessageTypes.declaring(all, context.getEnvironment()::resolveRequiredPlaceholders));
    }

    boolean covers(Object event) {
        return all.stream().anyMatch(each -> each.type().isInstance(event));
    }
}
