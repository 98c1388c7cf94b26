package dev.tidings.testkit.contract.store;

import static dev.tidings.internal.store.DeduplicationResult.FORGOTTEN;
import static dev.tidings.internal.store.DeduplicationResult.SEEN;
import static dev.tidings.internal.store.DeduplicationResult.UNSEEN;
import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.forAWhile;
import static dev.tidings.testkit.contract.store.StoreSteps.key;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Message;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules for the inbox, which detects duplicates. */
interface InboxContract {

    StoreFixture fixture();

    @Test
    default void a_message_is_seen_once_its_transaction_has_committed() throws Exception {
        var key = key();
        try (var connection = begin(fixture())) {
            assertThat(inbox().add(connection, List.of(key))).isTrue();

            assertThat(look(key)).isEqualTo(UNSEEN);
            connection.commit();

            assertThat(look(key)).isEqualTo(SEEN);
        }
    }

    @Test
    default void a_rolled_back_message_was_not_handled() throws Exception {
        var key = key();
        try (var connection = begin(fixture())) {
            inbox().add(connection, List.of(key));
            connection.rollback();
        }

        assertThat(look(key)).isEqualTo(UNSEEN);
        assertThat(add(key)).isTrue();
    }

    @Test
    default void a_savepoint_rollback_removes_later_inbox_entries() throws Exception {
        var kept = key();
        var discarded = key();
        try (var connection = begin(fixture())) {
            inbox().add(connection, List.of(kept));
            var savepoint = connection.setSavepoint();
            inbox().add(connection, List.of(discarded));
            connection.rollback(savepoint);
            connection.commit();
        }

        assertThat(looks(List.of(kept, discarded))).containsExactly(SEEN, UNSEEN);
        assertThat(add(discarded)).isTrue();
    }

    @Test
    default void a_message_is_new_only_once() throws Exception {
        var key = key();

        assertThat(add(key)).isTrue();
        assertThat(add(key)).isFalse();

        assertThat(look(key)).isEqualTo(SEEN);
    }

    @Test
    default void a_concurrent_duplicate_waits_for_the_first_commit() throws Exception {
        var key = key();
        try (var first = begin(fixture())) {
            assertThat(inbox().add(first, List.of(key))).isTrue();
            var second = meanwhile(() -> add(key));
            forAWhile().until(() -> !second.isDone());

            first.commit();

            assertThat(second.join()).isFalse();
        }
    }

    @Test
    default void a_concurrent_duplicate_succeeds_after_a_rollback() throws Exception {
        var key = key();
        try (var first = begin(fixture())) {
            assertThat(inbox().add(first, List.of(key))).isTrue();
            var second = meanwhile(() -> add(key));
            forAWhile().until(() -> !second.isDone());

            first.rollback();

            assertThat(second.join()).isTrue();
        }
        assertThat(look(key)).isEqualTo(SEEN);
    }

    @Test
    default void one_of_many_concurrent_duplicates_succeeds() throws Exception {
        for (int round = 0; round < 20; round++) {
            var keys = List.of(key(), key(), key());
            var adding = new ArrayList<CompletableFuture<Boolean>>();
            for (var order : List.of(keys, keys.reversed(), List.of(keys.get(1)), keys))
                adding.add(meanwhile(() -> addOrRollBack(order)));

            // The winner has either all three messages or the single one.
            assertThat(adding.stream().filter(CompletableFuture::join)).hasSize(1);
        }
    }

    @Test
    default void consumer_and_source_belong_to_the_identity() throws Exception {
        var key = key();
        var otherConsumer = new InboxKey("other.queue", key.source(), key.id(), key.time());
        var otherSource = new InboxKey(key.consumer(), URI.create("/other"), key.id(), key.time());

        assertThat(add(key)).isTrue();

        assertThat(looks(List.of(otherSource, otherConsumer))).containsExactly(UNSEEN, UNSEEN);
        assertThat(add(otherConsumer)).isTrue();
        assertThat(add(otherSource)).isTrue();
    }

    @Test
    default void the_time_does_not_belong_to_the_identity() throws Exception {
        var now = Instant.now();
        var times = List.of(
                now,
                now.plusMillis(1),
                now.minus(Duration.ofDays(1)),
                now.plus(Duration.ofDays(30)),
                Message.UNKNOWN_TIME);
        inbox().keep(Map.of(), Duration.ofDays(7));
        for (var first : times) {
            var generated = new TimeOrderedIds(() -> now, Environment.system().random()).next();
            for (var id : List.of(generated.toString(), key().id())) {
                var copies = times.stream()
                        .map(time -> new InboxKey("contract.queue", URI.create("/contract"), id, time))
                        .toList();
                assertThat(addOrRollBack(copies)).as("copies in one batch").isFalse();
                assertThat(add(copies.get(times.indexOf(first)))).isTrue();

                assertThat(looks(copies)).as("%s at %s", id, first).containsOnly(SEEN);
                for (var copy : copies) {
                    assertThat(look(copy)).as("%s after %s", copy, first).isEqualTo(SEEN);
                    assertThat(addOrRollBack(List.of(copy)))
                            .as("%s after %s", copy, first)
                            .isFalse();
                }
            }
        }
    }

    @Test
    default void several_lookups_answer_in_the_requested_order() throws Exception {
        var keys = List.of(key(), key(), key());

        assertThat(add(keys.get(2), keys.get(0))).isTrue();

        assertThat(looks(keys)).containsExactly(SEEN, UNSEEN, SEEN);
        assertThat(looks(keys.reversed())).containsExactly(SEEN, UNSEEN, SEEN);
        assertThat(looks(List.of(keys.get(1), keys.get(2), keys.get(1)))).containsExactly(UNSEEN, SEEN, UNSEEN);
    }

    @Test
    default void one_duplicate_rejects_the_whole_batch() throws Exception {
        var known = key();
        add(known);
        var others = List.of(key(), key());

        assertThat(addOrRollBack(List.of(others.get(0), known, others.get(1)))).isFalse();

        assertThat(looks(others)).containsExactly(UNSEEN, UNSEEN);
    }

    @Test
    default void single_and_batch_lookups_agree_for_every_time() throws Exception {
        var texts = List.of("one ' \" \\ {,} ünï", "NULL", "");
        for (var time : List.of(
                "2024-05-06T07:08:09Z",
                "2024-05-06T07:08:09.1234564Z",
                "2024-05-06T07:08:09.1234565Z", // half a microsecond
                "2024-05-06T07:08:09.1234575Z",
                "2024-05-06T07:08:09.999999999Z",
                "1969-12-31T23:59:59.9999995Z",
                "0000-01-01T00:00:00Z",
                "9999-12-31T23:59:59.999999999Z")) {
            for (var text : texts) {
                var key = new InboxKey(text, URI.create("/contract"), text + time, Instant.parse(time));
                var alsoHere = key(Instant.parse(time));

                assertThat(add(key)).as("alone at %s", time).isTrue();
                assertThat(looks(List.of(key(), key)))
                        .as("among others at %s", time)
                        .containsExactly(UNSEEN, SEEN);
                assertThat(addOrRollBack(List.of(key(), key)))
                        .as("among others at %s", time)
                        .isFalse();
                assertThat(add(key(), alsoHere)).as("among others at %s", time).isTrue();
                assertThat(look(alsoHere)).as("alone at %s", time).isEqualTo(SEEN);
                assertThat(add(alsoHere)).as("alone at %s", time).isFalse();
            }
        }
    }

    @Test
    default void inbox_maintenance_keeps_recent_messages() throws Exception {
        var before = List.of(
                key(),
                key(Instant.now().minus(Duration.ofDays(1))),
                key(Instant.now().plusSeconds(86_400)));
        add(before.toArray(InboxKey[]::new));

        inbox().keep(Map.of(), Duration.ofDays(7));
        var after = key();

        assertThat(add(after)).isTrue();
        assertThat(look(after)).isEqualTo(SEEN);
        assertThat(looks(before)).containsExactly(SEEN, SEEN, SEEN);
        for (var key : before) assertThat(add(key)).as("%s", key).isFalse();
    }

    @Test
    default void messages_can_be_added_during_inbox_maintenance() throws Exception {
        var before = key();
        var during = IntStream.range(-1, 3)
                .mapToObj(day -> key(Instant.now().plus(Duration.ofDays(day))))
                .toList();
        try (var connection = begin(fixture())) {
            inbox().add(connection, List.of(before));
            var keeping = meanwhile(() -> {
                inbox().keep(Map.of(), Duration.ofDays(7));
                return true;
            });
            forAWhile().until(() -> look(before) == UNSEEN); // the inbox may wait for this transaction
            var adding = during.stream().map(key -> meanwhile(() -> add(key))).toList();
            forAWhile().until(() -> look(before) == UNSEEN); // and the new messages may wait for the inbox

            connection.commit();

            for (var each : adding) assertThat(each.join()).isTrue();
            keeping.handle((done, failure) -> failure).join(); // a timeout is fine: the next call tries again
        }
        inbox().keep(Map.of(), Duration.ofDays(7));
        assertThat(look(before)).isEqualTo(SEEN);
        assertThat(looks(during)).containsOnly(SEEN);
    }

    @Test
    default void several_instances_can_run_inbox_maintenance_at_once() throws Exception {
        var key = key();
        add(key);

        var keeping = new ArrayList<CompletableFuture<Boolean>>();
        for (int i = 0; i < 4; i++)
            keeping.add(meanwhile(() -> {
                inbox().keep(Map.of(key.consumer(), key.time()), Duration.ofDays(7));
                return true;
            }));
        for (var each : keeping) assertThat(each.join()).isTrue();
        inbox().keep(Map.of(key.consumer(), key.time()), Duration.ofDays(7));

        assertThat(look(key)).isEqualTo(SEEN);
    }

    @Test
    default void a_message_older_than_the_retention_is_forgotten() throws Exception {
        var now = Instant.now();
        var handled = key(now.minus(Duration.ofDays(5)));
        var neverCame = key(now.minus(Duration.ofDays(5)));
        var recent = key(now.minus(Duration.ofHours(12)));
        add(handled, recent);

        keepUntilForgotten(Map.of("contract.queue", now), Duration.ofDays(1), neverCame);

        assertThat(look(handled)).as("a message that may be known is not new").isNotEqualTo(UNSEEN);
        assertThat(looks(List.of(neverCame, recent, key()))).containsExactly(FORGOTTEN, SEEN, UNSEEN);
    }

    /** Impossible timestamps must not be accepted in the first week and refused later. */
    @Test
    default void the_retention_applies_from_the_first_start() throws Exception {
        var old = key(Instant.now().minus(Duration.ofDays(30)));
        var recent = key(Instant.now().minus(Duration.ofDays(5)));

        keepUntilForgotten(Map.of(), Duration.ofDays(7), old);

        assertThat(looks(List.of(old, recent, key(Message.UNKNOWN_TIME)))).containsExactly(FORGOTTEN, UNSEEN, UNSEEN);
    }

    @Test
    default void the_first_limit_stays_until_a_message_is_handled() throws Exception {
        var between = key(Instant.now().minus(Duration.ofDays(10)));
        keepUntilForgotten(Map.of(), Duration.ofDays(20), key(Instant.now().minus(Duration.ofDays(30))));

        inbox().keep(Map.of(), Duration.ofDays(7));

        assertThat(look(between)).isEqualTo(UNSEEN);
    }

    @Test
    default void the_slowest_consumer_limits_forgetting() throws Exception {
        var slow = Instant.now().minus(Duration.ofDays(30));
        var ancient = key(slow.minus(Duration.ofDays(5)));
        var handled = key(slow.minus(Duration.ofHours(12)));
        var late = key(slow.minus(Duration.ofHours(12)));
        add(handled);

        keepUntilForgotten(Map.of("slow.queue", slow, "fast.queue", Instant.now()), Duration.ofDays(1), ancient);
        inbox().keep(
                        Map.of("fast.queue", Instant.now()),
                        Duration.ofDays(1)); // the slow consumer is absent and keeps its progress

        assertThat(looks(List.of(handled, late))).containsExactly(SEEN, UNSEEN);
    }

    @Test
    default void forgetting_is_never_undone() throws Exception {
        var now = Instant.now();
        var old = key(now.minus(Duration.ofDays(5)));
        keepUntilForgotten(Map.of("contract.queue", now), Duration.ofDays(1), old);

        inbox().keep(Map.of("contract.queue", now.minus(Duration.ofDays(30))), Duration.ofDays(1));
        inbox().keep(Map.of("new.queue", now.minus(Duration.ofDays(30))), Duration.ofDays(1));

        assertThat(look(old)).isEqualTo(FORGOTTEN);
    }

    @Test
    default void a_future_timestamp_does_not_forget_messages() throws Exception {
        var neverCame = key(Instant.now().minus(Duration.ofHours(12)));

        inbox().keep(Map.of("contract.queue", Instant.parse("9999-01-01T00:00:00Z")), Duration.ofDays(1));

        assertThat(look(neverCame)).isEqualTo(UNSEEN);
    }

    @Test
    default void retention_depends_on_the_time_of_the_message() throws Exception {
        var future = key(Instant.now().plus(Duration.ofDays(400)));
        assertThat(add(future)).isTrue();
        var now = Instant.now();
        var old = key(now.minus(Duration.ofDays(5)));

        eventually().until(() -> {
            inbox().keep(Map.of("contract.queue", now), Duration.ofMillis(1));
            return look(old) == FORGOTTEN;
        });

        assertThat(look(future)).isEqualTo(SEEN);
    }

    @Test
    default void messages_without_a_time_are_deduplicated() throws Exception {
        var key = key(Message.UNKNOWN_TIME);
        var neverCame = key(Message.UNKNOWN_TIME);
        assertThat(add(key)).isTrue();

        var now = Instant.now();
        keepUntilForgotten(Map.of("contract.queue", now), Duration.ofDays(1), key(now.minus(Duration.ofDays(5))));

        assertThat(looks(List.of(key, neverCame))).containsExactly(SEEN, UNSEEN);
        assertThat(add(key)).isFalse();
        assertThat(add(neverCame)).isTrue();
    }

    /** Repeats the call, because another instance may be doing the work. */
    private void keepUntilForgotten(Map<String, Instant> progress, Duration retention, InboxKey old) {
        eventually().until(() -> {
            inbox().keep(progress, retention);
            return look(old) == FORGOTTEN;
        });
    }

    private Inbox inbox() {
        return fixture().store().inbox();
    }

    private DeduplicationResult look(InboxKey key) throws Exception {
        return looks(List.of(key)).getFirst();
    }

    private List<DeduplicationResult> looks(List<InboxKey> keys) throws Exception {
        return inbox().look(keys.stream().map(Inbox.Sought::of).toList());
    }

    private boolean add(InboxKey... keys) throws Exception {
        return transact(fixture(), connection -> inbox().add(connection, List.of(keys)));
    }

    /** Rolls back if one of the messages is a duplicate, as a consumer does. */
    private boolean addOrRollBack(List<InboxKey> keys) throws Exception {
        try (var connection = begin(fixture())) {
            boolean fresh = inbox().add(connection, keys);
            if (fresh) connection.commit();
            else connection.rollback();
            return fresh;
        }
    }
}
