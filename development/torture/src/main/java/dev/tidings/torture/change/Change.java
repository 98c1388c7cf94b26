package dev.tidings.torture.change;

import dev.tidings.torture.change.Version.Queue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** The edits that make the next version of a service. */
enum Change {
    ADD_QUEUE,
    REMOVE_QUEUE,
    RENAME,
    /** Without {@code formerly}. */
    RENAME_UNDECLARED,
    SPLIT,
    /** The mail of one type gets a queue of its own. */
    SPLIT_HANDLER,
    /** The same, but that queue does not name the former one. */
    SPLIT_HANDLER_UNDECLARED,
    MERGE,
    ADD_HANDLER,
    REMOVE_HANDLER,
    ORDER,
    BATCH,
    ADD_SAGA_VERSION,
    WITHDRAW_SAGA_VERSION,
    SCALE;

    /**
     * Returns nothing if this change does not apply to the version.
     *
     * @param name for a new queue
     */
    Optional<Version> of(Version old, String name, Random random) {
        var queues = shuffled(old.queues(), random);
        var any = queues.getFirst();
        var second = queues.stream().skip(1).findFirst();
        var wide = queues.stream()
                .filter(each -> each.types().size() > 1)
                .findFirst()
                .map(each -> each.handling(shuffled(each.types(), random)));
        var free = shuffled(IntStream.range(0, Event.PLAIN_TYPES).boxed().toList(), random).stream()
                .filter(type -> !old.handles(type))
                .findFirst()
                .map(List::of);
        return switch (this) {
            case ADD_QUEUE ->
                free.map(types -> old.with(new Queue(name, types, random.nextInt(3) == 0, false, List.of())));
            case REMOVE_QUEUE -> second.map(old::without);
            case RENAME -> Optional.of(old.without(any).with(any.named(name).continuing(any.name())));
            case RENAME_UNDECLARED -> Optional.of(old.without(any).with(any.named(name)));
            case SPLIT ->
                wide.map(queue -> old.with(withoutFirstType(queue))
                        .with(queue.named(name)
                                .continuing(queue.name())
                                .handling(queue.types().subList(0, 1))));
            case SPLIT_HANDLER -> withMailer(old, any, name, List.of(any.name()));
            case SPLIT_HANDLER_UNDECLARED -> withMailer(old, any, name, List.of());
            case MERGE ->
                second.map(other -> old.without(any)
                        .without(other)
                        .with((random.nextBoolean() ? any : any.named(name).continuing(any.name()))
                                .continuing(other.name())
                                .handling(Version.join(any.types(), other.types()))));
            case ADD_HANDLER -> free.map(types -> old.with(any.handling(Version.join(any.types(), types))));
            case REMOVE_HANDLER -> wide.map(queue -> old.with(withoutFirstType(queue)));
            case ORDER ->
                queues.stream()
                        .filter(each -> !each.ordered())
                        .findFirst()
                        .map(each ->
                                old.with(new Queue(each.name(), each.types(), true, each.batched(), each.formerly())));
            case BATCH ->
                queues.stream()
                        .filter(each -> !each.batched())
                        .findFirst()
                        .map(each ->
                                old.with(new Queue(each.name(), each.types(), each.ordered(), true, each.formerly())));
            case ADD_SAGA_VERSION -> withSaga(old, old.saga() + 1);
            case WITHDRAW_SAGA_VERSION -> withSaga(old, old.saga() - 1);
            case SCALE ->
                Optional.of(new Version(old.queues(), old.saga(), old.instances() == 1 ? 2 : 1, old.mailer()));
        };
    }

    private static Optional<Version> withMailer(Version old, Queue whole, String name, List<String> formerly) {
        if (old.mailer() != null) return Optional.empty();
        var rest = old.without(whole).with(whole.named(name).continuing(whole.name()));
        var mailer = new Queue(name + "m", whole.types().subList(0, 1), whole.ordered(), false, formerly);
        return Optional.of(new Version(rest.queues(), old.saga(), old.instances(), mailer));
    }

    private static Queue withoutFirstType(Queue queue) {
        return queue.handling(queue.types().stream().skip(1).toList());
    }

    private static Optional<Version> withSaga(Version old, int saga) {
        return old.saga() == 0 || saga == 0
                ? Optional.empty()
                : Optional.of(new Version(old.queues(), saga, old.instances(), old.mailer()));
    }

    static <T> List<T> shuffled(List<T> items, Random random) {
        var copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }
}
