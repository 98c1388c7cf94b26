package dev.tidings.torture.fault;

import static org.awaitility.Awaitility.await;

import dev.tidings.torture.bank.Producer;
import dev.tidings.torture.bank.Queues;
import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.process.Standby;
import dev.tidings.torture.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Promotes a standby of the producers that lacks the last events, so that new events get ids that the relays have
 * passed. Nobody subscribes to the lost events, and no transfer commits among them: a lost commit is not Tidings' fault.
 */
record LaggingStandby() implements BankFault {

    private static final Duration AFTERWARDS = Duration.ofSeconds(3);

    /** More for each lane than the 32 ids by which a standby's sequence can be ahead. */
    private static final String LOST_EVENTS = """
        insert into outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time,
                            media_type, correlation_id, body)
        select lane, nextval('outbox_id_' || lane), false, '%s', 'lost', gen_random_uuid(), 'urn:lost', 'lost', now(),
               'application/json', 'lost', '{}'
          from generate_series(0, 63) lane, generate_series(1, 50)
         where pg_current_xact_id() is not null""".formatted(Queues.BOOKING.exchange());

    @Override
    public String kind() {
        return "lagging-standby";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var database = world.databases().producers();
        var standby = Standby.of(database, world.settings().directory());
        var quiet = world.traffic().hold();
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            // A request that the driver has given up may still be running.
            statement.execute("lock table " + Producer.ROLE + ".account in exclusive mode");
            SilentProducers.awaitOwnSubscriptions(world);
            standby.cutOff();
            publishLostEvents(database);
            standby.failOver();
        } finally {
            quiet.end();
        }
        return new ActiveFault("database of the producers", AFTERWARDS, standby::close);
    }

    private static void publishLostEvents(DatabaseProcess database) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            connection.setSchema(Producer.ROLE);
            statement.execute(LOST_EVENTS);
            statement.execute("notify " + Producer.ROLE + "_outbox"); // the failover must come within the relays' lease
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> {
                        try (var waiting = statement.executeQuery("select from outbox where type = 'lost' limit 1")) {
                            return !waiting.next();
                        }
                    });
        }
    }
}
