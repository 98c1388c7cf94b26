package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.internal.subscription.QueueIdentity;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.micrometer.TidingsMetrics;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The changes that a start refuses or reports. The store decides, so one transport stands for all. */
@Tag("faults")
class ChangedStartTest {
    @RegisterExtension
    final Bank bank = new Bank(Transport.POSTGRES);

    private final Subscription old = bank.on("a", Paid.class, Refunded.class);

    @Test
    void a_name_that_was_edited_without_formerly_is_refused_while_the_old_queue_is_at_work() {
        var edited = literal(bank.on("b", Paid.class, Refunded.class));
        var first = bank.start(literal(old));
        var line = ".formerly(\"" + bank.queue("a") + "\")";

        assertThatThrownBy(() -> bank.start(edited)).hasMessageContaining(line);
        first.close();
        bank.publish(20);
        assertThatThrownBy(() -> bank.start(edited)).hasMessageContaining(line);
        assertThat(bank.count("service_queue")).isOne();

        bank.start(edited.formerly(bank.queue("a")));
        bank.awaitEachOnce();
    }

    /** Otherwise an heir would take the queue for moved, and pass its backlog. */
    @Test
    void a_queue_is_recorded_only_together_with_its_bindings() throws SQLException {
        try (var locker = bank.pool.getConnection();
                var lock = locker.createStatement()) {
            locker.setAutoCommit(false);
            lock.execute("lock " + bank.name + ".service_revision in exclusive mode");

            bank.start(old);

            assertThat(bank.count("service_queue")).isZero();
            locker.rollback();
        }
        await().until(() -> bank.count("service_queue") == 1 && bank.count("service_binding") == 2);
    }

    /** Declares the queue as the starter does for a literal in an annotation. */
    private static Subscription literal(Subscription subscription) {
        return QueueSubscription.from(subscription)
                .namedIn(new QueueIdentity.Origin("Payments.class", (path, queue) -> false));
    }

    @Test
    void a_new_name_in_the_code_is_refused_unless_it_takes_nothing_over() {
        bank.start(old);
        var renamed = bank.booking(Subscription.of(bank.queue("edited")), Paid.class);

        assertThatThrownBy(() -> bank.start(renamed)).hasMessageContaining("edited].formerly: " + bank.queue("a"));
        assertThat(bank.start(renamed.formerly()).troubles()).isEmpty();
    }

    @Test
    void a_program_with_a_queue_for_each_instance_says_that_it_is_meant() {
        bank.start(old);
        bank.start(bank.on("b", Paid.class).formerly());
        bank.start(bank.on("c", Paid.class).formerly());
        bank.publish(1);

        await().until(() -> bank.bookings().size() == 3);
    }

    @Test
    void a_service_reads_from_two_transports_with_one_store_only_if_it_says_so() {
        var memory = InMemoryBroker.create();
        bank.start(old);
        assertThatThrownBy(() -> bank.start(bank.builder().broker(memory.connect()), old))
                .hasMessageContaining("besideOtherTransport");
        bank.start(bank.builder().broker(memory.connect()).besideOtherTransport(), old);

        bank.publish(1);
        try (var till =
                bank.builder().source("urn:test:till").broker(memory.connect()).build()) {
            till.start();
            till.publisher().publish(new Paid("account-1", 100));
        }

        await().untilAsserted(() -> assertThat(bank.bookings()).containsExactlyInAnyOrder(0, 100));
    }

    @Test
    void work_does_not_move_while_another_transport_uses_the_store() {
        bank.start(old);
        var heir = bank.on("b", Paid.class, Refunded.class).formerly(bank.queue("a"));

        assertThatThrownBy(() ->
                        bank.start(bank.builder().broker(InMemoryBroker.create().connect()), heir))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("with postgresql");
    }

    @Test
    void a_withdrawn_canary_has_changed_nothing() {
        bank.start(old);
        bank.start(bank.on("b", Paid.class, Refunded.class).formerly(bank.queue("a")))
                .close();
        bank.publish(20);

        bank.awaitEachOnce();
        assertThat(bank.count("service_binding where queue like '%.b'") + bank.count("service_link"))
                .isZero();
    }

    @Test
    void a_former_queue_keeps_its_gauge_so_that_no_alert_misses_it() {
        var registry = new SimpleMeterRegistry();
        bank.start(old).close();

        bank.start(
                bank.builder().listener(TidingsMetrics.of(registry)),
                bank.on("b", Paid.class, Refunded.class).formerly(bank.queue("a")));

        await().untilAsserted(() -> assertThat(
                        registry.find("tidings.subscription.expected").gauges())
                .map(Gauge::value)
                .containsExactlyInAnyOrder(0.0, 1.0));
    }

    @Test
    void a_misspelt_former_queue_is_refused() {
        bank.start(old);

        assertThatThrownBy(() -> bank.start(bank.on("b", Paid.class).formerly("paymnets")))
                .hasMessageContainingAll("paymnets", bank.queue("a"));
    }

    @Test
    void a_queue_that_keeps_a_type_has_no_heir_for_it() {
        bank.start(old).close();
        var heir = bank.on("b", Paid.class).formerly(bank.queue("a"));

        assertThatThrownBy(() -> bank.start(heir, old)).hasMessageContaining("only one can continue");

        bank.start(heir, bank.on("c", Paid.class).formerly());
        bank.publish(1);
        await().until(() -> bank.bookings().size() == 2);
    }

    @Test
    void two_queues_that_have_each_handled_a_type_do_not_merge() {
        bank.start(old, bank.on("c", Paid.class)).close();

        assertThatThrownBy(() -> bank.start(old.formerly(bank.queue("c"))))
                .hasMessageContaining("cannot continue both");
        assertThatThrownBy(() -> bank.start(bank.on("b", Paid.class).formerly(bank.queue("a"), bank.queue("c"))))
                .hasMessageContaining("cannot continue both");
    }

    @Test
    void a_paused_queue_moves_only_when_it_is_resumed() {
        bank.start(old).close();
        bank.store.parts().pauses().pause(bank.queue("a"), "an audit");
        bank.publish(20);

        var next = bank.start(bank.on("b", Paid.class, Refunded.class).formerly(bank.queue("a")));
        assertThat(Bank.awaitTrouble(next, "queue-moving")).contains("subscriptions resume");
        assertThat(bank.bookings()).isEmpty();

        bank.store.parts().pauses().resume(bank.queue("a"));
        bank.awaitEachOnce();
    }

    @Test
    void a_rollback_that_starts_without_its_database_takes_the_backlog_first() {
        bank.start(old.ordered()).close();
        var renamed =
                bank.start(bank.on("b", Paid.class, Refunded.class).ordered().formerly(bank.queue("a")));
        bank.awaitMoved();
        renamed.close();
        bank.publish(20);
        var isDown = new AtomicBoolean(true);
        var database = new DelegatingDataSource(bank.pool) {
            @Override
            public Connection getConnection() throws SQLException {
                if (isDown.get()) throw new SQLException("down", "08001");
                return super.getConnection();
            }
        };

        try (var back = bank.builder()
                .source("urn:test:bank")
                .store(PostgresStore.of(database, bank.name))
                .subscribe(old.ordered())
                .build()) {
            back.start();
            bank.publish(20);
            isDown.set(false);

            bank.awaitEachOnceInOrder(5);
        }
    }

    @Test
    void a_removed_handler_is_reported() {
        bank.start(old).close();

        assertThat(Bank.awaitTrouble(bank.start(bank.on("a", Paid.class)), "binding-left"))
                .contains("bank.refunded", "queues unbind " + bank.queue("a"));
    }
}
