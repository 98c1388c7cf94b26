package dev.tidings.torture.change;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A version of a service. At most one of its queues has a handler for a type. A handler books its event and mails it.
 *
 * @param saga it has the versions of the saga up to this one; 0 for none
 * @param mailer the queue that has taken over the mail of one type from its handler, if there is one
 */
record Version(
        List<Queue> queues,
        int saga,
        int instances,
        @Nullable Queue mailer) {

    /** @param types indexes into {@link Event#TYPES} */
    record Queue(String name, List<Integer> types, boolean ordered, boolean batched, List<String> formerly) {

        Queue named(String other) {
            return new Queue(other, types, ordered, batched, List.of());
        }

        Queue continuing(String former) {
            return new Queue(name, types, ordered, batched, join(formerly, List.of(former)));
        }

        Queue handling(List<Integer> others) {
            return new Queue(name, others, ordered, batched, formerly);
        }

        @Override
        public String toString() {
            return name
                    + types
                    + (ordered ? " ordered" : "")
                    + (batched ? " batched" : "")
                    + (formerly.isEmpty() ? "" : " formerly " + formerly);
        }
    }

    static Version first(String service, boolean hasSaga) {
        return new Version(
                List.of(
                        new Queue(service + ".a", List.of(0, 1), true, false, List.of()),
                        new Queue(service + ".b", List.of(2, 3), false, false, List.of())),
                hasSaga ? 1 : 0,
                1,
                null);
    }

    Version with(Queue queue) {
        return new Version(join(without(queue).queues, List.of(queue)), saga, instances, mailer);
    }

    Version without(Queue queue) {
        return new Version(
                queues.stream()
                        .filter(each -> !each.name().equals(queue.name()))
                        .toList(),
                saga,
                instances,
                mailer);
    }

    Optional<Queue> queueOf(int type) {
        return queues.stream().filter(each -> each.types().contains(type)).findAny();
    }

    boolean mailsApart(int type) {
        return mailer != null && mailer.types().contains(type);
    }

    boolean handles(int type) {
        return type < Event.PLAIN_TYPES ? queueOf(type).isPresent() : saga > 0;
    }

    static <T> List<T> join(List<T> some, List<T> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }
}
