package dev.tidings.spring.internal.messaging;

import dev.tidings.internal.subscription.QueueIdentity;
import dev.tidings.spring.Subscribe;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/** The queues that {@link Subscribe} names with a literal, also in classes that are no beans of this instance. */
record QueueLiterals(@Nullable ClassLoader loader) implements BiPredicate<String, String> {

    static QueueIdentity.Origin originOf(Class<?> handler) {
        return new QueueIdentity.Origin(
                ClassUtils.convertClassNameToResourcePath(handler.getName()) + ClassUtils.CLASS_FILE_SUFFIX,
                new QueueLiterals(handler.getClassLoader()));
    }

    @Override
    public boolean test(String path, String queue) {
        var name = ClassUtils.convertResourcePathToClassName(path.replaceFirst("[.]class$", ""));
        try {
            return Stream.of(ClassUtils.forName(name, loader).getDeclaredMethods())
                    .flatMap(method -> AnnotatedElementUtils.findAllMergedAnnotations(method, Subscribe.class).stream())
                    .anyMatch(annotation -> annotation.queue().equals(queue));
        } catch (ClassNotFoundException | LinkageError removed) {
            return false;
        }
    }
}
