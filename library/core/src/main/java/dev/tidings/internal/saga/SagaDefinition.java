package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A saga as the engine reads it. Immutable. */
public final class SagaDefinition<S extends Record> extends StepList<S, Saga<S>> implements Saga<S> {

    private final String name;
    private final int version;
    private final Class<S> state;
    private final Frame<S> frame;
    private final List<Node.WaitStep<S>> waitSteps;

    /**
     * How an instance begins and ends.
     *
     * @param deadline null for none
     */
    private record Frame<S>(
            @Nullable Start<?, S> start,
            @Nullable Duration deadline,
            @Nullable Ending<S> completed,
            @Nullable Ending<S> compensated,
            Keys keys) {}

    /** @param tenancy null if the application has not said */
    record Keys(@Nullable Tenancy tenancy, boolean skipsRepeatedStarts) {}

    /** The event that begins an instance. */
    record Start<E, S>(Class<E> event, Function<? super E, ?> key, Function<? super E, S> state) {}

    /** The event that an instance publishes when it ends. The text is the reason why it failed. */
    record Ending<S>(Class<?> event, BiFunction<? super S, ? super String, ? extends Record> telling) {}

    private SagaDefinition(String name, int version, Class<S> state, Frame<S> frame, List<Node<S>> nodes) {
        super(nodes);
        this.name = name;
        this.version = version;
        this.state = state;
        this.frame = frame;
        this.waitSteps = steps().leaves()
                .flatMap(leaf ->
                        leaf instanceof Node.WaitStep<S> step ? Stream.of(step) : Stream.<Node.WaitStep<S>>empty())
                .toList();
    }

    /** @throws ConfigurationException if the name or the version is invalid */
    public static <S extends Record> SagaDefinition<S> named(String name, int version, Class<S> state) {
        requireNonNull(state, "state");
        if (version < 1)
            throw new ConfigurationException("Saga " + name + " has version " + version + ". Versions begin with 1.");
        return new SagaDefinition<>(
                checkedName("saga", name),
                version,
                state,
                new Frame<>(null, null, null, null, new Keys(null, false)),
                List.of());
    }

    /** @throws IllegalArgumentException if an application has implemented the interface */
    static <S extends Record> SagaDefinition<S> of(Saga<S> saga) {
        if (saga instanceof SagaDefinition<S> known) return known;
        throw new IllegalArgumentException(
                saga.getClass().getName() + " implements Saga. Create it with Saga.named(…) instead.");
    }

    @Override
    public <E> Saga<S> startedBy(Class<E> event, Function<? super E, ?> key, Function<? super E, S> state) {
        var start = new Start<E, S>(event, requireNonNull(key, "key"), requireNonNull(state, "state"));
        return framed(new Frame<>(start, frame.deadline(), frame.completed(), frame.compensated(), keys()));
    }

    @Override
    public Saga<S> skipRepeatedStarts() {
        return keyed(new Keys(keys().tenancy(), true));
    }

    @Override
    public Saga<S> within(String extension) {
        return keyed(new Keys(new Tenancy(requireNonNull(extension, "extension")), keys().skipsRepeatedStarts()));
    }

    @Override
    public Saga<S> acrossTenants() {
        return keyed(new Keys(new Tenancy(null), keys().skipsRepeatedStarts()));
    }

    private Saga<S> keyed(Keys keys) {
        return framed(new Frame<>(frame.start(), frame.deadline(), frame.completed(), frame.compensated(), keys));
    }

    Keys keys() {
        return frame.keys();
    }

    @Override
    public Saga<S> deadline(Duration deadline) {
        if (deadline.isNegative() || deadline.isZero() || deadline.compareTo(StepDefinition.LONGEST) > 0)
            throw new ConfigurationException("The deadline of saga " + name + " must be positive and at most "
                    + StepDefinition.LONGEST.toDays() + " days, not " + deadline + ". Leave it out if there is none.");
        return framed(new Frame<>(frame.start(), deadline, frame.completed(), frame.compensated(), keys()));
    }

    @Override
    public <E extends Record> Saga<S> completedBy(Class<E> event, Function<? super S, ? extends E> telling) {
        requireNonNull(telling, "telling");
        var completed = new Ending<S>(requireNonNull(event, "event"), (state, reason) -> telling.apply(state));
        return framed(new Frame<>(frame.start(), frame.deadline(), completed, frame.compensated(), keys()));
    }

    @Override
    public <E extends Record> Saga<S> compensatedBy(
            Class<E> event, BiFunction<? super S, ? super String, ? extends E> telling) {
        var compensated = new Ending<S>(requireNonNull(event, "event"), requireNonNull(telling, "telling"));
        return framed(new Frame<>(frame.start(), frame.deadline(), frame.completed(), compensated, keys()));
    }

    @Override
    public String describe() {
        return new Flowchart<>(this).draw();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int version() {
        return version;
    }

    Class<S> state() {
        return state;
    }

    /** @throws ConfigurationException if the application has not set one */
    Start<?, S> start() {
        if (frame.start() == null)
            throw new ConfigurationException("Saga " + name + " has no event that begins it. Add .startedBy(…).");
        return requireNonNull(frame.start());
    }

    @Nullable
    Duration deadline() {
        return frame.deadline();
    }

    @Nullable
    Ending<S> completed() {
        return frame.completed();
    }

    @Nullable
    Ending<S> compensated() {
        return frame.compensated();
    }

    @SuppressWarnings("unchecked") // a leaf of this saga has its state
    Stream<Node.CommandStep<S, ?>> commandSteps() {
        return steps().leaves().filter(Node.CommandStep.class::isInstance).map(leaf -> (Node.CommandStep<S, ?>) leaf);
    }

    /** @throws IllegalStateException if there is none */
    Node.CommandStep<S, ?> commandStep(String step) {
        return commandSteps()
                .filter(each -> each.name().equals(step))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(this + " has no step " + step));
    }

    List<Node.WaitStep<S>> waitSteps() {
        return waitSteps;
    }

    /** Returns null if no waiting step has this name. */
    Node.@Nullable WaitStep<S> waitStep(String step) {
        for (var each : waitSteps) if (each.name().equals(step)) return each;
        return null;
    }

    /** Returns the classes of the events that its steps wait for. */
    List<Class<?>> awaited() {
        return waitSteps.stream()
                .flatMap(step -> step.options().events().stream())
                .distinct()
                .toList();
    }

    @Override
    public Class<?> startEvent() {
        return start().event();
    }

    /** Returns the types of all messages that the saga sends, publishes, waits for or begins with. */
    Set<Class<?>> published() {
        var all = sent();
        all.addAll(awaited());
        if (!awaited().isEmpty()) all.add(WaitSignal.class);
        if (frame.start() != null) all.add(frame.start().event()); // usually an event of the same application
        return all;
    }

    /** Returns the types of its commands, and of the events with which it ends. */
    Set<Class<?>> sent() {
        var all = new HashSet<Class<?>>();
        commandSteps().forEach(step -> {
            all.add(step.command());
            var compensation = step.step().compensation();
            if (compensation != null) all.add(compensation.command());
        });
        if (frame.completed() != null) all.add(frame.completed().event());
        if (frame.compensated() != null) all.add(frame.compensated().event());
        return all;
    }

    private Saga<S> framed(Frame<S> other) {
        return new SagaDefinition<>(name, version, state, other, steps().nodes());
    }

    @Override
    Saga<S> with(List<Node<S>> nodes) {
        return new SagaDefinition<>(name, version, state, frame, nodes);
    }

    @Override
    public String toString() {
        return "saga " + name + " version " + version;
    }
}
