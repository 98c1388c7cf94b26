package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.SHORT;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Lanes;
import dev.tidings.testkit.Patience;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules for the owners of lanes and their leases. */
interface LanesContract {

    StoreFixture fixture();

    @Test
    default void only_free_lanes_are_taken_up_to_the_limit() throws Exception {
        var first = lanes().take("first", 10, LONG);
        var second = lanes().take("second", Lane.COUNT, LONG);

        assertThat(first).hasSize(10);
        assertThat(second)
                .hasSize(Lane.COUNT - 10)
                .doesNotContainKeys(first.keySet().toArray(Integer[]::new));
        assertThat(lanes().take("third", Lane.COUNT, LONG)).isEmpty();
        assertThat(lanes().take("first", Lane.COUNT, LONG)).as("its own").isEmpty();
    }

    @Test
    default void concurrent_owners_never_take_the_same_lane() throws Exception {
        for (int round = 0; round < 20; round++) {
            var taking = new ArrayList<CompletableFuture<Map<Integer, Long>>>();
            for (var owner : List.of("a", "b", "c", "d"))
                taking.add(meanwhile(() -> lanes().take(owner, Lane.COUNT / 4, LONG)));
            var taken = new ArrayList<Integer>();
            for (var each : taking) {
                assertThat(each.join().size()).isLessThanOrEqualTo(Lane.COUNT / 4);
                taken.addAll(each.join().keySet());
            }

            assertThat(taken).doesNotHaveDuplicates();

            for (var owner : List.of("a", "b", "c", "d")) lanes().leave(owner);
        }
    }

    @Test
    default void an_epoch_of_a_lane_has_one_owner() throws Exception {
        var owners = List.of("a", "b", "c");
        var epochs = ConcurrentHashMap.<String>newKeySet();
        var taking = new ArrayList<CompletableFuture<Set<String>>>();
        for (var owner : owners)
            taking.add(meanwhile(() -> {
                var twice = ConcurrentHashMap.<String>newKeySet();
                // An in-memory store can finish all rounds before the first lease ends.
                for (int round = 0; round < 100 || epochs.size() <= Lane.COUNT; round++) {
                    lanes().take(owner, 20, StoreSteps.AT_ONCE).forEach((lane, epoch) -> {
                        if (!epochs.add(lane + "/" + epoch)) twice.add(lane + "/" + epoch);
                    });
                }
                return twice;
            }));

        for (var each : taking)
            assertThat(each.join()).as("lanes with two owners in one epoch").isEmpty();
    }

    @Test
    default void taking_a_lane_raises_its_epoch() throws Exception {
        var first = lanes().take("first", Lane.COUNT, LONG);
        lanes().leave("first");
        var second = lanes().take("second", Lane.COUNT, SHORT);
        var third = takeAll("second"); // takes its own expired lanes again

        for (int lane = 0; lane < Lane.COUNT; lane++) {
            assertThat(second.get(lane)).as("lane %d", lane).isGreaterThan(first.get(lane));
            assertThat(third.get(lane)).as("lane %d", lane).isGreaterThan(second.get(lane));
        }
    }

    @Test
    default void a_lease_ends_when_it_is_not_extended() throws Exception {
        lanes().take("sleeper", Lane.COUNT, LONG);
        assertThat(lanes().take("other", Lane.COUNT, LONG)).isEmpty();
        lanes().renew("sleeper", SHORT);

        assertThat(takeAll("other")).hasSize(Lane.COUNT);

        assertThat(lanes().renew("sleeper", LONG).held()).isEmpty();
    }

    @Test
    default void renewing_extends_held_lanes_under_their_epoch() throws Exception {
        var extended = new HashMap<Integer, Long>();
        eventually()
                .until(
                        () -> { // on a slow machine, the leases may end first
                            extended.clear();
                            extended.putAll(lanes().take("awake", 10, SHORT));
                            return lanes().renew("awake", LONG).held().equals(extended);
                        });
        lanes().take("sleeper", 1, SHORT);

        var free = IntStream.range(0, Lane.COUNT)
                .boxed()
                .filter(lane -> !extended.containsKey(lane))
                .toList();
        eventually().until(() -> ownerless().equals(free)); // only the sleeper's lease ends
        assertThat(lanes().renew("awake", LONG).held()).isEqualTo(extended);
    }

    @Test
    default void an_expired_lease_cannot_be_renewed() throws Exception {
        lanes().take("sleeper", 10, SHORT);
        eventually().until(() -> ownerless().size() == Lane.COUNT);

        assertThat(lanes().renew("sleeper", LONG).held()).isEmpty();

        assertThat(ownerless()).hasSize(Lane.COUNT);
    }

    @Test
    default void an_owner_releases_only_its_own_lanes() throws Exception {
        var mine = lanes().take("me", 10, LONG);
        var others = lanes().take("other", Lane.COUNT, LONG);
        var given = List.copyOf(mine.keySet()).subList(0, 5);
        var asked = new ArrayList<>(given);
        asked.addAll(others.keySet());

        lanes().release("me", asked);

        assertThat(lanes().take("third", Lane.COUNT, LONG).keySet()).containsExactlyInAnyOrderElementsOf(given);
        assertThat(lanes().renew("me", LONG).held()).hasSize(5).doesNotContainKeys(given.toArray(Integer[]::new));
        assertThat(lanes().renew("other", LONG).held()).isEqualTo(others);
    }

    @Test
    default void a_leaving_owner_returns_all_its_lanes() throws Exception {
        lanes().take("me", 10, LONG);
        lanes().renew("me", LONG);
        var others = lanes().take("other", 5, LONG);
        lanes().renew("idle", LONG);
        assertThat(lanes().renew("other", LONG).owners()).isEqualTo(3);

        lanes().leave("me");

        assertThat(lanes().renew("other", LONG).owners()).isEqualTo(2);
        assertThat(lanes().renew("other", LONG).held()).isEqualTo(others);
        assertThat(lanes().take("third", Lane.COUNT, LONG)).hasSize(Lane.COUNT - 5);
    }

    @Test
    default void owners_are_counted_with_or_without_lanes() throws Exception {
        assertThat(lanes().renew("first", LONG).owners()).isEqualTo(1);
        assertThat(lanes().renew("dies", LONG).owners()).isEqualTo(2);
        assertThat(lanes().renew("third", LONG).owners()).isEqualTo(3);
        lanes().renew("dies", SHORT);

        eventually().until(() -> lanes().renew("first", LONG).owners() == 2);
    }

    @Test
    default void owners_with_short_leases_are_counted() throws Exception {
        lanes().renew("short", Patience.OF_CONTRACTS);

        for (int i = 0; i < 3; i++)
            assertThat(lanes().renew("first", LONG).owners()).isEqualTo(2);
    }

    @Test
    default void the_view_names_lanes_without_an_owner() throws Exception {
        assertThat(ownerless()).hasSize(Lane.COUNT).isSorted();

        var taken = lanes().take("me", Lane.COUNT - 1, LONG);

        assertThat(ownerless()).hasSize(1).doesNotContainAnyElementsOf(taken.keySet());
    }

    @Test
    default void the_owner_of_the_first_lane_gets_all_lanes() throws Exception {
        assumeStandBy();
        assertThat(share("active", false)).isEqualTo(Lane.COUNT);
        assertThat(share("other", false)).isZero();

        lanes().renew("active", SHORT, false);
        eventually().until(() -> share("other", false) == Lane.COUNT);
    }

    @Test
    default void all_owners_share_while_one_is_behind() throws Exception {
        assumeStandBy();
        assertThat(share("active", true)).as("the other is not ready").isEqualTo(Lane.COUNT);
        assertThat(share("other", false)).isEqualTo(Lane.COUNT / 2);
        assertThat(share("active", true)).isEqualTo(Lane.COUNT / 2);

        assertThat(share("active", false)).isEqualTo(Lane.COUNT);
        assertThat(share("other", false)).isZero();
    }

    @Test
    default void all_owners_share_while_one_of_an_earlier_release_lives() throws Exception {
        assumeStandBy();
        lanes().renew("earlier", LONG);
        assertThat(List.of(share("active", false), share("other", false))).containsOnly(22);

        lanes().renew("earlier", SHORT);
        eventually().until(() -> share("other", false) == 0);
    }

    /** Starts an owner of lane 0 and one without lanes. Skips the case for a store whose shares are always equal. */
    private void assumeStandBy() throws Exception {
        share("active", false);
        lanes().take("active", Lane.COUNT, LONG);
        lanes().release("active", List.of(1, 2));
        assumeFalse(share("other", false) == Lane.COUNT / 2);
    }

    private int share(String owner, boolean isBehind) throws Exception {
        return lanes().renew(owner, LONG, isBehind).lanes();
    }

    private Lanes lanes() {
        return fixture().store().outbox().lanes();
    }

    private List<Integer> ownerless() throws Exception {
        return fixture().store().outboxView().status().ownerless();
    }

    /** Takes all lanes as their leases end. */
    private Map<Integer, Long> takeAll(String owner) {
        var taken = new ConcurrentHashMap<Integer, Long>();
        eventually().until(() -> {
            taken.putAll(lanes().take(owner, Lane.COUNT, LONG));
            return taken.size() == Lane.COUNT;
        });
        return taken;
    }
}
