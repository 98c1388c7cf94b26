package dev.tidings.internal.consumer;

import dev.tidings.Subscription;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What tells a renamed queue from a new one.
 *
 * @param formerly empty if the application says that there is none; null if it says nothing
 * @param origins the files that may spell the queue's name
 * @param isShared whether services with other stores may read the queue
 */
public record QueueIdentity(@Nullable Set<String> formerly, Set<Origin> origins, boolean isShared) {
    static final QueueIdentity UNKNOWN = new QueueIdentity(null, Set.of(), false);

    /** A class file or a text on the class path. */
    public record Origin(String path, @Nullable ClassLoader loader) {

        public static Origin of(Class<?> type) {
            return new Origin(type.getName().replace('.', '/') + ".class", type.getClassLoader());
        }

        /** Returns the class that has called {@link Subscription#of}. */
        static Origin ofCaller() {
            return of(StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                    .walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                            .filter(type -> type != Origin.class && !Subscription.class.isAssignableFrom(type))
                            .findFirst())
                    .orElse(Subscription.class));
        }

        /** Reads the file, and returns a test whether it has a name as a whole constant or value. */
        public Predicate<String> spelling() {
            try (var file = loader == null ? null : loader.getResourceAsStream(path)) {
                var text = file == null ? "" : new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
                if (path.endsWith(".class")) return name -> text.contains("\1\0" + (char) name.length() + name);
                return name -> Pattern.compile("(?m)(: |=) *[\"']?" + Pattern.quote(name) + "[\"']?(\\s|$)")
                        .matcher(text)
                        .find();
            } catch (IOException e) { // a rename is then reported, and not refused
                return name -> false;
            }
        }
    }

    QueueIdentity and(QueueIdentity other) {
        var former =
                formerly == null ? other.formerly : other.formerly == null ? formerly : union(formerly, other.formerly);
        return new QueueIdentity(former, union(origins, other.origins), isShared || other.isShared);
    }

    private static <T> Set<T> union(Set<T> some, Set<T> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
    }
}
