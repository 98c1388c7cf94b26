package dev.tidings.e2e.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.e2e.Applications;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamAppend;
import dev.tidings.eventstore.StreamConflictException;
import dev.tidings.eventstore.StreamId;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A wallet whose state is computed from its events. */
class EventSourcingTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();

    // snippet: events
    sealed interface WalletEvent {}

    @EventType("wallet.charged")
    record Charged(@Subject String wallet, long cents) implements WalletEvent {}

    @EventType("wallet.spent")
    record Spent(@Subject String wallet, long cents) implements WalletEvent {}
    // end

    // snippet: decider
    record Spend(String wallet, long cents) {}

    static final Decider<Spend, Long, WalletEvent> WALLET = new Decider<>(
            0L,
            (command, balance) -> {
                if (command.cents() > balance) throw new IllegalStateException("there are only " + balance + " cents");
                return List.of(new Spent(command.wallet(), command.cents()));
            },
            (balance, event) -> switch (event) {
                case Charged(var wallet, var cents) -> balance + cents;
                case Spent(var wallet, var cents) -> balance - cents;
            });
    // end

    private Tidings application(Projection... projections) {
        return applications.start(application -> {
            for (var projection : projections) application.project(projection);
            return application.store(store).types(WalletEvent.class);
        });
    }

    private static void charge(Tidings tidings, String wallet, long cents) {
        // snippet: append
        var stream = StreamId.of("wallet", wallet);
        tidings.inTransaction(
                tx -> tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(new Charged(wallet, cents))));
        // end
    }

    private static List<Object> data(Tidings tidings, String wallet) {
        return tidings.events().read(StreamId.of("wallet", wallet), 0, 100).stream()
                .<Object>map(StoredEvent::data)
                .toList();
    }

    @Test
    void a_decider_spends_what_the_history_allows() {
        var tidings = application();
        charge(tidings, "ada", 500);

        // snippet: handle
        var stream = StreamId.of("wallet", "ada");
        tidings.inTransaction(tx -> tidings.events().handle(tx, WALLET, stream, new Spend("ada", 300)));
        // end

        assertThatThrownBy(() ->
                        tidings.inTransaction(tx -> tidings.events().handle(tx, WALLET, stream, new Spend("ada", 300))))
                .hasMessageContaining("only 200 cents");
        assertThat(data(tidings, "ada")).containsExactly(new Charged("ada", 500), new Spent("ada", 300));
    }

    @Test
    void an_append_without_a_transaction_commits_by_itself() {
        var tidings = application();
        var stream = StreamId.of("wallet", "ada");

        // snippet: append-alone
        long version = tidings.events().append(stream, ExpectedVersion.noStream(), List.of(new Charged("ada", 500)));
        // end

        assertThat(version).isEqualTo(1);
        assertThat(data(tidings, "ada")).containsExactly(new Charged("ada", 500));
    }

    @Test
    void an_event_that_nobody_could_read_is_refused() {
        var tidings = application();

        assertThatThrownBy(() -> charge(tidings, "x".repeat(300), 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> tidings.inTransaction(tx -> tidings.events()
                        .append(tx, StreamId.of("wallet", "ada"), ExpectedVersion.any(), List.of(new Charged("", 5)))))
                .hasMessageContaining("subject");
        assertThat(data(tidings, "ada")).isEmpty();
    }

    @Test
    void an_append_on_an_old_version_changes_nothing() {
        var tidings = application();
        charge(tidings, "ada", 500);

        assertThatThrownBy(() -> tidings.inTransaction(tx -> tidings.events()
                        .append(
                                tx,
                                StreamId.of("wallet", "ada"),
                                ExpectedVersion.noStream(),
                                List.of(new Charged("ada", 1)))))
                .isInstanceOfSatisfying(
                        StreamConflictException.class,
                        conflict -> assertThat(conflict.version()).isEqualTo(1))
                .hasMessageContaining("wallet/ada has version 1");
        assertThat(data(tidings, "ada")).hasSize(1);
    }

    @Test
    void events_inherit_the_chain_of_the_handled_message() {
        var tidings = application();
        charge(tidings, "ada", 500);

        var event = tidings.events().read(StreamId.of("wallet", "ada"), 0, 1).getFirst();

        assertThat(event.message().correlationId()).isEqualTo(event.message().id());
        assertThat(event.message().subject()).isEqualTo("ada");
    }

    @Test
    void a_projection_applies_each_event_once_in_order() {
        Map<String, Long> balances = new ConcurrentHashMap<>();
        var projection = Projection.named("balances")
                .on(
                        Charged.class,
                        (event, tx) -> balances.merge(
                                event.data().wallet(), event.data().cents(), Long::sum))
                .on(
                        Spent.class,
                        (event, tx) -> balances.merge(
                                event.data().wallet(), -event.data().cents(), Long::sum));
        var tidings = application(projection);
        charge(tidings, "ada", 500);
        charge(tidings, "zoe", 100);
        tidings.inTransaction(
                tx -> tidings.events().handle(tx, WALLET, StreamId.of("wallet", "ada"), new Spend("ada", 300)));

        await().untilAsserted(() -> assertThat(balances).containsOnly(Map.entry("ada", 200L), Map.entry("zoe", 100L)));
        await().untilAsserted(() -> assertThat(tidings.events().projections().list())
                .singleElement()
                .satisfies(status -> assertThat(status.behind()).isZero()));
    }

    @Test
    void two_instances_apply_each_event_once() {
        var seen = new CopyOnWriteArrayList<Long>();
        var projection = Projection.named("shared")
                .on(Charged.class, (event, tx) -> seen.add(event.data().cents()));
        var instances = List.of(application(projection), application(projection));

        for (long cents = 1; cents <= 100; cents++) charge(instances.get((int) cents % 2), "ada", cents);

        await().until(() -> seen.contains(100L));
        await().untilAsserted(() -> assertThat(
                        instances.getFirst().events().projections().list())
                .singleElement()
                .satisfies(status -> assertThat(status.behind()).isZero()));
        assertThat(seen).hasSize(100).isSorted();
    }

    @Test
    void a_projection_goes_on_where_it_was_stopped() {
        var seen = new CopyOnWriteArrayList<Long>();
        var projection = Projection.named("all")
                .on(Charged.class, (event, tx) -> seen.add(event.data().cents()));
        var first = application(projection);
        charge(first, "ada", 1);
        await().until(() -> seen.size() == 1);
        first.close();

        charge(application(projection), "ada", 2);

        await().until(() -> seen.size() >= 2);
        assertThat(seen).containsExactly(1L, 2L);
    }

    @Test
    void new_events_do_not_hurry_the_next_attempt() {
        var attempts = new AtomicInteger();
        var tidings = application(Projection.named("patient")
                .retry(Backoff.fixed(Duration.ofHours(1)))
                .on(Charged.class, (event, tx) -> {
                    attempts.incrementAndGet();
                    throw new IllegalStateException("try again later");
                }));
        charge(tidings, "ada", 1);
        await().until(() -> attempts.get() == 1);

        for (int i = 0; i < 10; i++) charge(tidings, "ada", 1);

        await().during(Duration.ofSeconds(1)).until(() -> attempts.get() == 1);
    }

    @Test
    void a_failing_event_parks_its_stream_and_no_other() {
        var broken = new AtomicBoolean(true);
        var seen = new CopyOnWriteArrayList<String>();
        var tidings = application(Projection.named("fickle")
                .retry(Backoff.fixed(Duration.ofMillis(1)).attempts(2))
                .on(Charged.class, (event, tx) -> {
                    var charged = event.data();
                    if (broken.get() && charged.wallet().equals("ada") && charged.cents() == 2)
                        throw new NoClassDefFoundError("no such customer"); // an Error parks its stream, too
                    seen.add(charged.wallet() + charged.cents());
                }));
        for (long cents = 1; cents <= 3; cents++) {
            charge(tidings, "ada", cents);
            charge(tidings, "zoe", cents);
        }

        await().until(() -> seen.contains("zoe3"));
        assertThat(seen).doesNotContain("ada2", "ada3");
        assertThat(tidings.events().projections().list().getFirst().parked())
                .singleElement()
                .satisfies(parked -> {
                    assertThat(parked.stream()).isEqualTo(StreamId.of("wallet", "ada"));
                    assertThat(parked.version()).isEqualTo(2);
                    assertThat(parked.why()).contains("no such customer");
                });

        broken.set(false);
        assertThat(tidings.events().projections().retry("fickle", StreamId.of("wallet", "ada")))
                .isTrue();

        await().until(() -> seen.contains("ada3"));
        var ofAda = new ArrayList<>(seen);
        ofAda.removeIf(each -> each.startsWith("zoe"));
        assertThat(ofAda).endsWith("ada2", "ada3");
    }

    @Test
    void parallel_commands_take_effect_one_after_the_other() throws Exception {
        var tidings = application();
        charge(tidings, "ada", 500);
        var stream = StreamId.of("wallet", "ada");
        Callable<Boolean> spend = () -> {
            try {
                tidings.inTransaction(tx -> tidings.events().handle(tx, WALLET, stream, new Spend("ada", 100)));
                return true;
            } catch (IllegalStateException e) {
                return false; // the wallet is empty
            }
        };

        int spent = 0;
        try (var threads = Executors.newFixedThreadPool(8)) {
            for (var each : threads.invokeAll(Collections.nCopies(20, spend))) if (each.get()) spent++;
        }

        assertThat(spent).isEqualTo(5);
    }

    // snippet: snapshots
    record Balance(long cents) {}

    static final Snapshots<Balance> BALANCES = new Snapshots<>(Balance.class, 100, 1);
    // end

    @Test
    void a_long_stream_is_read_from_its_snapshot() {
        var tidings = application();
        var evolved = new AtomicInteger();
        var decider = new Decider<Spend, Balance, WalletEvent>(
                        new Balance(0),
                        (command, balance) -> List.of(new Charged(command.wallet(), command.cents())),
                        (balance, event) -> {
                            evolved.incrementAndGet();
                            return new Balance(balance.cents() + ((Charged) event).cents());
                        })
                .with(new Snapshots<>(Balance.class, 10, 1));
        var stream = StreamId.of("wallet", "ada");
        for (int i = 0; i < 12; i++)
            tidings.inTransaction(tx -> tidings.events().handle(tx, decider, stream, new Spend("ada", 1)));
        evolved.set(0);

        tidings.inTransaction(tx -> tidings.events().handle(tx, decider, stream, new Spend("ada", 1)));
        assertThat(evolved).as("events 11 and 12").hasValue(2);

        var revised = decider.with(new Snapshots<>(Balance.class, 10, 2));
        tidings.inTransaction(tx -> tidings.events().handle(tx, revised, stream, new Spend("ada", 1)));
        assertThat(evolved).as("another revision reads all events").hasValueGreaterThan(13);
    }

    @Test
    void events_go_to_all_streams_or_to_none() {
        var tidings = application();
        charge(tidings, "ada", 500);
        var ada = StreamId.of("wallet", "ada");
        var zoe = StreamId.of("wallet", "zoe");

        tidings.inTransaction(tx -> {
            var wrong = List.of(
                    new StreamAppend(ada, ExpectedVersion.exactly(1), List.of(new Spent("ada", 5))),
                    new StreamAppend(zoe, ExpectedVersion.exactly(1), List.of(new Charged("zoe", 5))));
            assertThatThrownBy(() -> tidings.events().appendAll(tx, wrong)).isInstanceOf(StreamConflictException.class);
        });
        assertThat(data(tidings, "ada")).hasSize(1);

        // snippet: append-all
        tidings.inTransaction(tx -> tidings.events()
                .appendAll(
                        tx,
                        List.of(
                                new StreamAppend(ada, ExpectedVersion.exactly(1), List.of(new Spent("ada", 5))),
                                new StreamAppend(zoe, ExpectedVersion.any(), List.of(new Charged("zoe", 5))))));
        // end
        assertThat(data(tidings, "ada")).hasSize(2);
        assertThat(data(tidings, "zoe")).hasSize(1);
    }

    @Test
    void a_writer_waits_until_its_event_is_projected() throws Exception {
        var seen = new CopyOnWriteArrayList<Long>();
        var tidings = application(Projection.named("seen")
                .on(Charged.class, (event, tx) -> seen.add(event.data().cents())));
        // snippet: await-applied
        var stream = StreamId.of("wallet", "ada");
        long version = tidings.callInTransaction(
                tx -> tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(new Charged("ada", 500))));
        boolean isThere = tidings.events().awaitApplied("seen", stream, version, Duration.ofMinutes(1));
        // end
        assertThat(isThere).isTrue();
        assertThat(seen).containsExactly(500L);
        assertThat(tidings.events().awaitApplied("seen", stream, version + 1, Duration.ofMillis(1)))
                .isFalse();
    }

    @Test
    void shards_keep_the_order_of_each_stream() {
        var seen = new CopyOnWriteArrayList<Charged>();
        var projection = Projection.named("sharded").shards(4).on(Charged.class, (event, tx) -> seen.add(event.data()));
        var instances = List.of(application(projection), application(projection));
        for (long cents = 1; cents <= 20; cents++)
            for (int wallet = 0; wallet < 10; wallet++) charge(instances.get(wallet % 2), "wallet-" + wallet, cents);

        await().until(() -> seen.size() >= 200);
        assertThat(seen).hasSize(200);
        for (int wallet = 0; wallet < 10; wallet++) {
            var name = "wallet-" + wallet;
            assertThat(seen)
                    .filteredOn(each -> each.wallet().equals(name))
                    .hasSize(20)
                    .isSortedAccordingTo(Comparator.comparingLong(Charged::cents));
        }
    }

    @Test
    void a_projection_can_begin_with_new_events() {
        charge(application(), "ada", 1);
        var seen = new CopyOnWriteArrayList<Long>();
        var tidings = application(Projection.named("later")
                .fromNow()
                .on(Charged.class, (event, tx) -> seen.add(event.data().cents())));
        await().until(() -> !tidings.events().projections().list().isEmpty());

        charge(tidings, "ada", 2);

        await().until(() -> !seen.isEmpty());
        assertThat(seen).containsExactly(2L);
    }
}
