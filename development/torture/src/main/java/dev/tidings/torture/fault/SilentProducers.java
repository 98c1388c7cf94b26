package dev.tidings.torture.fault;

import static org.awaitility.Awaitility.await;

import dev.tidings.torture.bank.Accounts;
import dev.tidings.torture.bank.Producer;
import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The open connections of all producers to their database go silent for ever, at a moment when only Tidings uses them.
 */
record SilentProducers() implements BankFault {

    /** HikariCP tests a connection before it lends it, unless it was used in the last half second. */
    private static final Duration UNTIL_THE_POOL_TESTS = Duration.ofSeconds(2);

    private static final Duration AFTERWARDS = Duration.ofSeconds(20);

    private static final String TRANSFERS = "select from pg_locks where mode = 'RowExclusiveLock' and relation = '"
            + Producer.ROLE + ".account'::regclass";

    @Override
    public String kind() {
        return "silent-idle";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws InterruptedException {
        var quiet = world.traffic().hold();
        try {
            // A request that the driver has given up may still be running.
            await().atMost(Duration.ofMinutes(2))
                    .during(Duration.ofSeconds(1))
                    .until(() -> isIdle(world.databases().producers()));
            awaitOwnSubscriptions(world);
            for (var producer : world.producers()) producer.toDatabase().silence();
            Thread.sleep(UNTIL_THE_POOL_TESTS);
        } finally {
            quiet.end();
        }
        return new ActiveFault("all producers", AFTERWARDS, () -> {});
    }

    /** Waits until the producers' handlers have no work. The caller holds the traffic. */
    static void awaitOwnSubscriptions(World world) {
        if (!world.uses(Transport.POSTGRES)) return;
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .until(new Accounts(world.databases())::isAllScreened);
    }

    private static boolean isIdle(DatabaseProcess database) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var transfers = statement.executeQuery(TRANSFERS)) {
            return !transfers.next();
        }
    }
}
