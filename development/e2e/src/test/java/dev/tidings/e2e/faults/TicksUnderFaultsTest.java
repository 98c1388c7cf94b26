package dev.tidings.e2e.faults;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventType;
import dev.tidings.Recurring;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.process.KillableProcess;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A message for each second, while instances are killed or frozen in the middle of a tick, and the broker restarts. */
@Tag("rabbitmq")
@Tag("release-large")
class TicksUnderFaultsTest {

    /** The trigger notes each stored tick, and holds its transaction while the test has the advisory lock. */
    private static final String TABLES = """
        create table effect (second bigint not null);
        create table stored (second bigint not null);
        create function note() returns trigger language plpgsql as $$ begin
            perform pg_advisory_xact_lock_shared(7);
            insert into public.stored values (extract(epoch from new.time));
            return new;
        end $$;
        create trigger note before insert on tidings.outbox for each row execute function note()""";

    private static final String HELD =
            "select count(*) from pg_locks where locktype = 'advisory' and objid = 7 and not granted";

    private static final String NOW = "select extract(epoch from now())::bigint";

    private static final Recurring BEAT =
            Recurring.of("beat", "* * * * * *", UTC, Beat.class, tick -> new Beat(tick.toEpochSecond()));

    @EventType("clock.beat")
    record Beat(long second) {}

    /** An instance in a process of its own. Its recurring message keeps the process alive. */
    static final class Instance {

        private Instance() {}

        public static void main(String... arguments) {
            application(URI.create(arguments[0]), pool(arguments[1]))
                    .recurring(BEAT)
                    .build()
                    .start();
        }
    }

    @Test
    void each_tick_is_stored_once_and_takes_effect_once(@TempDir Path directory) throws Exception {
        try (var node = RabbitNode.start();
                var server = EmbeddedDatabase.at(directory.resolve("data"))
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start()) {
            var url = server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password();
            var words = new String[] {Instance.class.getName(), node.uri().toString(), url};
            try (var pool = pool(url);
                    var gate = pool.getConnection();
                    var subscriber = subscriber(node.uri(), pool);
                    var survivor = application(node.uri(), pool).recurring(BEAT).build();
                    var other = new KillableProcess("clock", directory, Map.of(), words)) {
                PostgresStore.of(pool).migrate();
                execute(gate, TABLES);
                subscriber.start();
                await().until(() -> node.ctl("list_consumers", "queue_name").contains("beats"));
                other.start();
                await().until(() -> ask(gate, "select count(*) from effect") > 0);

                holdTick(gate);
                other.kill();
                execute(gate, "select pg_advisory_unlock(7)");
                other.start();
                awaitNewTick(gate, "stored");

                holdTick(gate);
                other.pause();
                execute(gate, "select pg_advisory_unlock(7)");
                survivor.start();
                node.kill();
                awaitNewTick(gate, "stored");
                other.goOn();
                node.restart();
                long last = awaitNewTick(gate, "effect");

                long ticks = last + 1 - ask(gate, "select min(second) from stored");
                var upToLast = " where second <= " + last;
                await().until(() -> ask(gate, "select count(distinct second) from effect" + upToLast) == ticks);
                assertThat(ask(gate, "select count(*) from stored" + upToLast)).isEqualTo(ticks);
                assertThat(ask(gate, "select count(*) from effect" + upToLast)).isEqualTo(ticks);
                other.requireAlive();
            }
        }
    }

    /** Returns when an instance has moved the position, and has not committed. */
    private static void holdTick(Connection gate) throws SQLException {
        execute(gate, "select pg_advisory_lock(7)");
        await().until(() -> ask(gate, HELD) > 0);
    }

    private static long awaitNewTick(Connection connection, String table) throws SQLException {
        long now = ask(connection, NOW);
        await().until(() -> ask(connection, "select max(second) from " + table) >= now);
        return now;
    }

    private static Tidings subscriber(URI broker, DataSource pool) {
        return application(broker, pool)
                .subscribe(Subscription.of("beats")
                        .concurrency(2)
                        .on(
                                Beat.class,
                                (message, tx) -> execute(
                                        tx.connection(),
                                        "insert into effect values ("
                                                + message.data().second() + ")")))
                .build();
    }

    private static Tidings.Builder application(URI broker, DataSource pool) {
        return Tidings.builder()
                .source("urn:test:clock")
                .broker(RabbitBroker.builder(broker).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool));
    }

    private static HikariDataSource pool(String url) {
        var config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMinimumIdle(2);
        config.setMaximumPoolSize(12);
        return new HikariDataSource(config);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long ask(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }
}
