package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tags on collections. */
class TaggedElementsTest {

    @RegisterExtension
    final World world = new World();

    @EventType("seats.booked")
    record Booked(@Tagged("seat") List<String> seats) {}

    @EventType("seats.blocked")
    record Blocked(@Tagged("seat") Optional<Set<Integer>> seats) {}

    @Test
    void a_boundary_finds_an_event_by_each_element_and_by_the_whole_list() {
        var tidings = start();

        assertThat(book(tidings, "A1", "A1", "A2")).isTrue();

        assertThat(book(tidings, "A2", "A2", "A3")).isFalse();
        assertThat(book(tidings, List.of("A1", "A2"), "A1", "A2")).isFalse();
        assertThat(book(tidings, "A3", "A3")).isTrue();
    }

    @Test
    void the_start_tags_the_elements_of_stored_events() throws SQLException {
        var before = start();
        book(before, "A1", "A1", "row 2, left");
        book(before, "B1", "B1");
        world.execute("delete from {schema}.event_tag where tag not like 'seat:[%'");
        world.execute("delete from {schema}.event_tagging");
        world.execute("update {schema}.event set data = 'unreadable' where data like '%B1%'");

        assertThat(book(start(), "row 2, left", "row 2, left")).isFalse();

        assertThat(world.texts("select tag from {schema}.event_tag where tag not like 'seat:[%'"))
                .containsExactlyInAnyOrder("seat:A1", "seat:row 2, left");
    }

    @Test
    void a_set_has_up_to_a_thousand_tags() {
        var events =
                world.start(application -> application.types(Blocked.class)).events();
        IntConsumer block = seats -> events.append(
                StreamId.of("hall", 1),
                ExpectedVersion.any(),
                List.of(new Blocked(
                        Optional.of(Set.copyOf(IntStream.range(0, seats).boxed().toList())))));

        block.accept(1_000);

        assertThatThrownBy(() -> block.accept(1_001)).hasMessageContaining("at most 1000");
        assertThat(world.count("select count(*) from {schema}.event_tag")).isEqualTo(1_000);
    }

    private Tidings start() {
        return world.start(application -> application.types(Booked.class));
    }

    private static boolean book(Tidings tidings, Object tag, String... seats) {
        var unlessTaken = new Decider<Booked, Boolean, Booked>(
                false, (wanted, isTaken) -> isTaken ? List.of() : List.of(wanted), (isTaken, event) -> true);
        var boundary = Boundary.of(Booked.class, Tag.of("seat", tag));
        var stream = StreamId.of("booking", UUID.randomUUID());
        return !tidings.callInTransaction(
                        tx -> tidings.events().handle(tx, unlessTaken, boundary, stream, new Booked(List.of(seats))))
                .isEmpty();
    }
}
