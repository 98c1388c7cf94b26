package dev.tidings.postgres.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.RelaySettings;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.TroubledBroker;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Leases and polls last longer than these tests, so only a signal can move a message. */
class StandByTest {
    private static final Duration HOURS = Duration.ofHours(9);
    private static final RelaySettings SELDOM =
            RelaySettings.DEFAULT.lease(HOURS).poll(HOURS, HOURS);

    @RegisterExtension
    final World world = new World();

    @BeforeEach
    void useRelays() throws SQLException {
        world.refuseReservations();
    }

    @Test
    void a_relay_that_stands_by_wakes_the_active_one_and_takes_over_at_its_first_commit_without_it() {
        var active = world.start(application -> application.types(Moved.class).relay(SELDOM));
        await().until(() -> world.store().outboxView().status().ownerless().isEmpty());
        var broker = new TroubledBroker(world.broker().connect());
        var pool = world.pool(settings -> {});
        var other = world.start(
                broker,
                application -> application
                        .store(PostgresStore.of(pool, world.schema()))
                        .types(Moved.class)
                        .relay(SELDOM));
        await().until(() -> world.count("select count(*) from {schema}.outbox_relay") == 2);

        other.inTransaction(tx -> tx.publish(new Moved("chair", 1)));
        await().until(() -> world.outboxDepth() == 0);
        assertThat(broker.published()).isEmpty();
        await("no connection listens").until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);

        active.close();
        other.inTransaction(tx -> tx.publish(new Moved("chair", 2)));
        await().until(() -> broker.published().size() == 1);
    }

    @EventType("floor.swept")
    record Swept() {}

    /** The active relay leaves a message behind, as with a backlog that outlasts its close. */
    @Test
    void the_last_instance_empties_the_outbox_at_its_close_although_it_stood_by() {
        var broker = new TroubledBroker(world.broker().connect());
        broker.losesConfirmOf(body -> true);
        var active = world.start(
                broker, application -> application.types(Moved.class).relay(SELDOM));
        await().until(() -> world.store().outboxView().status().ownerless().isEmpty());
        var pool = world.pool(settings -> {});
        var last = world.start(application -> application
                .store(PostgresStore.of(pool, world.schema()))
                .types(Moved.class)
                .types(Swept.class)
                .relay(SELDOM));
        await().until(() -> world.count("select count(*) from {schema}.outbox_relay") == 2);
        await("no connection listens").until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
        last.inTransaction(tx -> tx.publish(new Swept())); // with a subject, it would wait for its late copy
        await().until(() -> !broker.published().isEmpty());

        active.close();
        last.close();

        assertThat(world.outboxDepth()).isZero();
    }
}
