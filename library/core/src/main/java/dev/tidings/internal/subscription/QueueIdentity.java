package dev.tidings.internal.subscription;

import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What tells a renamed queue from a new one.
 *
 * @param formerly empty if the application says that there is none; null if it says nothing
 * @param origins empty unless an annotation has the name as a literal. Any other name may differ by instance
 * @param isShared whether services with other stores may read the queue
 * @param heals false if the application gives up what the broker loses
 * @param skipsReusedIds whether a message with a known id is skipped whatever its content
 * @param formerOwners the applications from which this one may take the queue
 */
public record QueueIdentity(
        @Nullable Set<String> formerly,
        Set<Origin> origins,
        boolean isShared,
        boolean heals,
        boolean skipsReusedIds,
        Set<String> formerOwners) {
    static final QueueIdentity UNKNOWN = new QueueIdentity(null, Set.of(), false, true, false, Set.of());

    /**
     * A class with an annotation that has the queue's name as a literal.
     *
     * @param path as the store records it, such as {@code com/acme/Payments.class}
     * @param literals takes the path of a class and a queue, and tells whether this program has such an annotation
     */
    public record Origin(String path, BiPredicate<String, String> literals) {}

    QueueIdentity and(QueueIdentity other) {
        var former =
                formerly == null ? other.formerly : other.formerly == null ? formerly : union(formerly, other.formerly);
        return new QueueIdentity(
                former,
                union(origins, other.origins),
                isShared || other.isShared,
                heals && other.heals,
                skipsReusedIds || other.skipsReusedIds,
                union(formerOwners, other.formerOwners));
    }

    private static <T> Set<T> union(Set<T> some, Set<T> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
    }
}
