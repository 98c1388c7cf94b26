package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.internal.records.StateHash;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.eventstore.Coins.Added;
import dev.tidings.postgres.internal.eventstore.Coins.Coin;
import dev.tidings.postgres.internal.eventstore.Coins.Spent;
import dev.tidings.testkit.DeciderScenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A decision gets the state that the stored events give. */
class ChangedDecidersTest {

    @RegisterExtension
    final World world = new World();

    private final AtomicLong seen = new AtomicLong();

    private Tidings start() {
        return world.start(application -> application.types(Coin.class));
    }

    private static long sum(long before, Coin coin) {
        return before + coin.cents();
    }

    record Cart(List<Integer> items) {}

    private static Decider<Integer, Cart, Added> sharingItsList() {
        return new Decider<>(
                new Cart(new ArrayList<>()),
                (item, cart) -> List.of(new Added(item + cart.items().size())),
                (cart, added) -> {
                    cart.items().add(added.cents());
                    return cart;
                });
    }

    @Test
    void a_decider_that_changes_its_initial_state_appends_nothing_from_then_on() {
        var tidings = start();
        var decider = sharingItsList();
        tidings.inTransaction(tx -> tidings.events().handle(tx, decider, StreamId.of("cart", "ada"), 10));

        for (var customer : List.of("ada", "zoe"))
            assertThatThrownBy(() -> tidings.inTransaction(
                            tx -> tidings.events().handle(tx, decider, StreamId.of("cart", customer), 20)))
                    .hasMessageContaining("initial state");

        assertThat(world.count("select count(*) from {schema}.event")).isEqualTo(1);
        assertThatThrownBy(() -> DeciderScenario.of(sharingItsList())
                        .given(new Added(10))
                        .when(20)
                        .then(new Added(21)))
                .hasMessageContaining("initial state");
    }

    @Test
    void a_changed_initial_state_is_also_refused_in_a_new_decider() {
        var first = sharingItsList();
        assertThatThrownBy(() -> first.after(List.of(new Added(10)))).hasMessageContaining("initial state");

        var second =
                new Decider<Integer, Cart, Added>(first.initial(), (item, cart) -> List.of(), (cart, added) -> cart);

        assertThatThrownBy(() -> second.decide().apply(1, second.initial())).hasMessageContaining("initial state");
    }

    @Test
    void the_hash_of_a_state_tells_orders_apart_and_null_from_an_empty_text() {
        var states = Arrays.asList(null, "", new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2, 1)));

        assertThat(states.stream().map(state -> StateHash.of(state, field -> true)))
                .doesNotHaveDuplicates();
    }

    @Test
    void a_long_stream_shows_a_change_for_a_frequent_value_that_comes_late() {
        var tidings = start();
        Coins.append(
                tidings,
                IntStream.range(0, 1_000)
                        .mapToObj(i -> new Added(i > 100 && i % 2 == 0 ? 1 : i % 2 * 2))
                        .toList());
        Coins.handle(tidings, Coins.decider(1, ChangedDecidersTest::sum, seen), new Added(0));

        Coins.handle(
                tidings,
                Coins.decider(1, (sum, coin) -> coin.cents() == 1 ? sum : sum + coin.cents(), seen),
                new Added(0));

        assertThat(seen).hasValue(1_000);
    }

    @Test
    void a_snapshot_of_another_evolve_is_not_used() {
        var tidings = start();
        var withBonus = Coins.decider(5, (sum, coin) -> sum + coin.cents() + 2, seen);
        for (int i = 0; i < 10; i++) Coins.handle(tidings, withBonus, new Added(30));

        Coins.handle(tidings, Coins.decider(5, ChangedDecidersTest::sum, seen), new Added(0));

        assertThat(seen).hasValue(300);
    }

    @Test
    void a_long_stream_shows_a_change_for_a_rare_type_a_rare_value_or_a_late_state() {
        var tidings = start();
        Coins.append(tidings, Collections.nCopies(400, new Added(1)));
        Coins.append(tidings, List.of(new Spent(1), new Added(50)));
        Coins.append(tidings, Collections.nCopies(549, new Added(1)));
        var first = Coins.decider(1, ChangedDecidersTest::sum, seen);
        List<BiFunction<Long, Coin, Long>> edits = List.of(
                (sum, coin) -> coin instanceof Spent ? sum - coin.cents() : sum + coin.cents(),
                (sum, coin) -> sum + Math.min(coin.cents(), 48),
                (sum, coin) -> Math.min(sum + coin.cents(), 998));

        for (var edit : edits) {
            Coins.handle(tidings, first, new Added(0));
            assertThat(seen).hasValue(1_000);

            Coins.handle(tidings, Coins.decider(1, edit, seen), new Added(0));

            assertThat(seen).hasValue(998);
        }
    }

    @Test
    void after_a_deployment_a_load_reads_few_of_a_hundred_thousand_events() {
        var before = start();
        for (int i = 0; i < 100; i++) Coins.append(before, Collections.nCopies(1_000, new Added(i)));
        Coins.handle(before, Coins.decider(100, ChangedDecidersTest::sum, seen), new Added(0));
        var calls = new AtomicInteger();
        var deployed = Coins.decider(
                100,
                (sum, coin) -> {
                    calls.incrementAndGet();
                    return sum + coin.cents();
                },
                seen);

        Coins.handle(start(), deployed, new Added(0));

        assertThat(seen).hasValue(4_950_000);
        assertThat(calls.get()).isLessThan(300);
    }

    @EventType("course.enrolled")
    record Untagged(String course, String room) {}

    @EventType("course.enrolled")
    record ByCourse(@Tagged("course") String course, String room) {}

    @EventType("course.enrolled")
    record ByRoom(String course, @Tagged("course") String room) {}

    private <E> long count(Tidings tidings, Class<E> type, String tag) {
        var counting = new Decider<String, Long, E>(
                0L,
                (command, count) -> {
                    seen.set(count);
                    return List.of();
                },
                (count, event) -> count + 1);
        var boundary = Boundary.of(type, Tag.of(tag, "art"));
        tidings.inTransaction(tx -> tidings.events().handle(tx, counting, boundary, Coins.WALLET, ""));
        return seen.get();
    }

    @Test
    void a_boundary_finds_the_events_from_before_its_tag_and_those_of_an_old_instance() {
        var old = world.start(application -> application.types(Untagged.class));
        Coins.append(old, Collections.nCopies(1_000, new Untagged("art", "1")));
        Coins.append(old, List.of(new Untagged("art", "1"), new Untagged("law", "art")));
        var time = new SkippingEnvironment();

        var tagging =
                world.start(application -> application.types(ByCourse.class).environment(time));

        assertThat(count(tagging, ByCourse.class, "course")).isEqualTo(1_001);
        Coins.append(old, List.of(new Untagged("art", "2")));
        time.skip(Duration.ofSeconds(1));
        assertThat(count(tagging, ByCourse.class, "course")).isEqualTo(1_002);
        assertThat(count(world.start(application -> application.types(ByRoom.class)), ByRoom.class, "course"))
                .isEqualTo(1);
    }

    @Test
    void a_boundary_with_a_tag_that_its_events_lack_is_refused() {
        var tidings = world.start(application -> application.types(ByCourse.class));

        assertThatThrownBy(() -> count(tidings, ByCourse.class, "corse")).hasMessageContaining("@Tagged(\"corse\")");
    }
}
