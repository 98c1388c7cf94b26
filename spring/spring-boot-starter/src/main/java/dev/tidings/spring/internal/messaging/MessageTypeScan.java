package dev.tidings.spring.internal.messaging;

import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/** Scan for the application's message types on its class path. */
public final class MessageTypeScan extends ClassPathScanningCandidateComponentProvider {

    private final ApplicationContext context;

    public MessageTypeScan(ApplicationContext context) {
        super(false);
        this.context = context;
        setEnvironment(context.getEnvironment());
        setResourceLoader(context);
        addIncludeFilter(new AnnotationTypeFilter(EventType.class, false));
        addIncludeFilter(new AnnotationTypeFilter(CommandType.class, false));
        addIncludeFilter(new AnnotationTypeFilter(ReplyType.class, false));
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
