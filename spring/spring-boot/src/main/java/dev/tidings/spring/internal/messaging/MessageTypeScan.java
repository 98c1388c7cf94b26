package dev.tidings.spring.internal.messaging;

import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.spring.Subscribe;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;

/** Scan for the application's message types on its class path. It also notices handlers that Spring has not found. */
public final class MessageTypeScan extends ClassPathScanningCandidateComponentProvider {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final ApplicationContext context;

    public MessageTypeScan(ApplicationContext context) {
        super(false);
        this.context = context;
        setEnvironment(context.getEnvironment());
        setResourceLoader(context);
        addIncludeFilter(new AnnotationTypeFilter(EventType.class, false));
        addIncludeFilter(new AnnotationTypeFilter(CommandType.class, false));
        addIncludeFilter(new AnnotationTypeFilter(ReplyType.class, false));
        addIncludeFilter((reader, factory) -> {
            warnIfNoBean(reader.getAnnotationMetadata());
            return false;
        });
    }

    /** A component may be absent on purpose, as with a profile or in the slice of a test. */
    private void warnIfNoBean(AnnotationMetadata type) {
        if (!type.isConcrete()
                || !type.hasAnnotatedMethods(Subscribe.class.getName())
                || type.isAnnotated(Component.class.getName())) return;
        var handler = ClassUtils.resolveClassName(type.getClassName(), context.getClassLoader());
        if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, handler, true, false).length == 0)
            log.warn(
                    "{} has a @Subscribe method, but is no bean, so it gets no messages. Add @Component to the class",
                    handler.getName());
    }

    public List<Class<?>> below(Collection<String> packages) {
        var found = new ArrayList<Class<?>>();
        for (var each : packages)
            for (var candidate : findCandidateComponents(each))
                found.add(ClassUtils.resolveClassName(
                        String.valueOf(candidate.getBeanClassName()), context.getClassLoader()));
        return found;
    }

    /** Accepts every annotated class, so that one that cannot be a message causes an error. */
    @Override
    protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
        return true;
    }
}
