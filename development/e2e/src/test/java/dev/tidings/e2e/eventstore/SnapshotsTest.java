package dev.tidings.e2e.eventstore;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.e2e.Applications;
import dev.tidings.e2e.personal.PersonalDataTest;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StreamId;
import dev.tidings.testkit.memory.InMemoryStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** A snapshot is a cache: a decider gets the same state with and without it. */
class SnapshotsTest {

    private static final Logger LOG = (Logger) LoggerFactory.getLogger(Snapshots.class);
    private static final StreamId STREAM = StreamId.of("counter", "ada");
    private static final AtomicBoolean IS_STRICT = new AtomicBoolean();

    @RegisterExtension
    final Applications applications = new Applications();

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private Tidings tidings;
    private int evolved;

    @EventType("counter.raised")
    record Raised(@Subject String person, @Personal String name, int to) {}

    @BeforeEach
    void start() {
        lines.start();
        LOG.addAppender(lines);
        tidings = applications.start(application -> application
                .store(InMemoryStore.create())
                .masterKeys(PersonalDataTest.MASTER_KEY)
                .types(Raised.class));
    }

    @AfterEach
    void stop() {
        LOG.detachAppender(lines);
        IS_STRICT.set(false);
    }

    /** Runs five commands, with a snapshot after every second event. Returns the numbers that they have appended. */
    private <S> List<Integer> count(Class<S> state, IntFunction<S> at, ToIntFunction<S> number) {
        var decider = new Decider<String, S, Raised>(
                        at.apply(0),
                        (name, known) -> List.of(new Raised("ada", name, number.applyAsInt(known) + 1)),
                        (known, raised) -> {
                            evolved++;
                            return at.apply(raised.to());
                        })
                .with(new Snapshots<>(state, 2, 1));
        var numbers = new ArrayList<Integer>();
        for (int i = 0; i < 5; i++)
            numbers.add(tidings.callInTransaction(tx -> tidings.events().handle(tx, decider, STREAM, "Ada"))
                    .getFirst()
                    .to());
        return numbers;
    }

    private void assertThatOneLineNames(Class<?> state) {
        assertThat(lines.list)
                .singleElement()
                .satisfies(line -> assertThat(line.getFormattedMessage()).contains(state.getName(), "read the events"));
    }

    sealed interface Level {
        record Some(int number) implements Level {}
    }

    record Sealed(Level level) {}

    @Test
    void a_sealed_interface_without_annotations_is_read_from_the_events() {
        assertThat(count(Sealed.class, n -> new Sealed(new Level.Some(n)), s -> ((Level.Some) s.level()).number()))
                .containsExactly(1, 2, 3, 4, 5);
        assertThatOneLineNames(Sealed.class);
    }

    record WithNull(int number, String note) {}

    @Test
    @SuppressWarnings("NullAway") // as in an application without such a check
    void a_state_with_a_null_is_read_from_the_events() {
        assertThat(count(WithNull.class, n -> new WithNull(n, null), WithNull::number))
                .containsExactly(1, 2, 3, 4, 5);
        assertThatOneLineNames(WithNull.class);
    }

    record Lossy(@JsonIgnore @Nullable Integer number) {}

    @Test
    void a_state_that_reads_back_changed_is_read_from_the_events() {
        assertThat(count(Lossy.class, Lossy::new, s -> s.number() == null ? 0 : s.number()))
                .containsExactly(1, 2, 3, 4, 5);
        assertThatOneLineNames(Lossy.class);
    }

    record Line(Set<Integer> waiting) {}

    @Test
    void a_set_that_would_lose_its_order_is_read_from_the_events() {
        assertThat(count(
                        Line.class,
                        n -> new Line(new LinkedHashSet<>(List.of(n, 0))),
                        s -> s.waiting().iterator().next()))
                .containsExactly(1, 2, 3, 4, 5);
        assertThatOneLineNames(Line.class);
    }

    record Seats(SortedMap<String, Integer> byName) {}

    private static Seats seats(int number) {
        var byName = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
        byName.put("ada", number);
        return new Seats(byName);
    }

    @Test
    void a_map_that_would_lose_its_comparator_is_read_from_the_events() {
        assertThat(count(Seats.class, SnapshotsTest::seats, s -> s.byName().getOrDefault("ADA", 0)))
                .containsExactly(1, 2, 3, 4, 5);
        assertThatOneLineNames(Seats.class);
    }

    @SuppressWarnings("NonApiType") // the declared type keeps the order
    record Ordered(LinkedHashSet<Integer> line, NavigableSet<Integer> bids, Set<Integer> any) {
        Ordered {
            var highestFirst = new TreeSet<Integer>(Comparator.comparingInt(bid -> -bid));
            highestFirst.addAll(bids);
            bids = highestFirst;
        }
    }

    @Test
    void a_state_that_restores_its_order_keeps_its_snapshots() {
        count(
                Ordered.class,
                n -> new Ordered(new LinkedHashSet<>(List.of(n, 0)), new TreeSet<>(List.of(n, 0)), Set.of(9, 8, 7)),
                s -> s.bids().first());

        assertThat(evolved)
                .as("events 1 to 4, once to load or to save, and in two probes")
                .isEqualTo(4 + 2 + 4);
        assertThat(lines.list).isEmpty();
    }

    record Checked(int number) {
        Checked {
            if (number == 4 && IS_STRICT.getAndSet(false)) throw new IllegalArgumentException("a new rule");
        }
    }

    @Test
    void a_snapshot_that_has_become_unreadable_is_ignored() {
        count(Checked.class, Checked::new, Checked::number);
        IS_STRICT.set(true);

        assertThat(count(Checked.class, Checked::new, Checked::number)).containsExactly(6, 7, 8, 9, 10);
        assertThatOneLineNames(Checked.class);
    }

    @SuppressWarnings("ArrayRecordComponent") // its equals compares identities
    record WithArray(int[] numbers) {}

    @Test
    void a_state_with_an_array_keeps_its_snapshots() {
        count(WithArray.class, n -> new WithArray(new int[] {n}), s -> s.numbers()[0]);

        assertThat(evolved)
                .as("events 1 to 4, once to load or to save, and in two probes")
                .isEqualTo(4 + 2 + 4);
        assertThat(lines.list).isEmpty();
    }

    record Initial(
            String person,
            @Personal(of = "person") @Nullable Character letter) {}

    @Test
    void after_an_erasure_the_state_comes_from_the_events() {
        var seen = new ArrayList<Initial>();
        var decider = new Decider<String, Initial, Raised>(
                        new Initial("ada", '-'),
                        (name, known) -> {
                            seen.add(known);
                            return List.of(new Raised("ada", name, 1));
                        },
                        (known, raised) -> new Initial("ada", raised.name().charAt(0)))
                .with(new Snapshots<>(Initial.class, 1, 1));
        tidings.inTransaction(tx -> tidings.events().handle(tx, decider, STREAM, "Ada"));

        tidings.inTransaction(tx -> tidings.events().erasePerson(tx, "ada"));
        tidings.inTransaction(tx -> tidings.events().handle(tx, decider, STREAM, "Ada"));

        assertThat(seen.getLast()).isEqualTo(new Initial("ada", Personal.ERASED.charAt(0)));
        assertThat(lines.list).isEmpty();
    }
}
