package dev.tidings.e2e.bridge;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.torture.process.KillableProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Events cross the bridge while both services are killed, the database restarts, and the peer is frozen.
 * {@code -Dbridge.events=10000 -Dbridge.outage=180} makes the run long; the outage is in seconds.
 */
@Tag("release-large")
class BridgeCrashTest {

    private static final int EVENTS = Integer.getInteger("bridge.events", 1_000);
    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("bridge.outage", 1));
    private static final int STEPS = 5;

    private final Path directory = Path.of("target", "bridge-" + UUID.randomUUID());
    private final int port = FreePort.take();
    private EmbeddedDatabase database = startDatabase();
    private final String url = database.jdbcUrl() + "?user=" + database.user() + "&password=" + database.password();
    private final JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(url));

    private interface Step {
        void run() throws Exception;
    }

    private EmbeddedDatabase startDatabase() {
        return EmbeddedDatabase.at(directory.resolve("database"))
                .programs(SharedPrograms.POSTGRESQL)
                .port(port)
                .start();
    }

    @AfterEach
    void stopDatabase() {
        database.close();
    }

    @Test
    void each_event_takes_effect_once_and_in_order_through_sqs() throws Exception {
        var peer = URI.create("http://127.0.0.1:" + FreePort.take());
        try (var sqs = process(Shore.SQS, peer);
                var client = Shore.sqsAt(peer)) {
            sqs.start();
            await().ignoreExceptions().untilAsserted(() -> Shore.createQueue(client));
            cross(peer, sqs::pause, sqs::goOn);
        }
    }

    @Test
    void each_event_takes_effect_once_and_in_order_through_kafka() throws Exception {
        try (var kafka =
                KafkaCluster.at(directory.resolve("kafka"), FreePort::take).start()) {
            var node = kafka.nodes().getFirst();
            cross(URI.create("kafka://" + kafka.bootstrapServers()), node::pause, node::goOn);
        }
    }

    private KillableProcess process(String role, URI peer) {
        return new KillableProcess(role, directory, Map.of(), Shore.class.getName(), role, url, peer.toString());
    }

    private void cross(URI peer, Step freeze, Step thaw) throws Exception {
        sql.execute("create table ship as select generate_series(0, " + (Shore.SHIPS - 1) + ") as ship, 0 as loads;"
                + " create table allowance as select 0 as loads; create table effect (id serial, ship int, loads int)");
        try (var sender = process(Shore.SENDER, peer);
                var receiver = process(Shore.RECEIVER, peer)) {
            receiver.start();
            await().until(() -> Files.readString(receiver.log().toPath()).contains("receiving"));
            sender.start();
            duringStep(1, () -> restart(sender));
            duringStep(2, () -> restart(receiver));
            duringStep(3, () -> {
                database.close();
                database = startDatabase();
            });
            duringStep(4, () -> {
                freeze.run();
                allow(STEPS);
                awaitOutage(OUTAGE.dividedBy(2));
                restart(sender);
                awaitOutage(OUTAGE);
                thaw.run();
            });
            duringStep(5, () -> restart(sender));
            await().until(() -> count("effect") >= EVENTS
                    && count("sender.unhandled")
                                    + count("receiver.unhandled")
                                    + count("sender.outbox")
                                    + count("receiver.outbox")
                            == 0);
        }
        assertThat(count("effect")).isEqualTo(EVENTS);
        assertThat(
                        count(
                                "(select loads, row_number() over (partition by ship order by id) as place from effect) e where loads <> place"))
                .as("effects out of their place")
                .isZero();
    }

    private static void restart(KillableProcess process) throws IOException {
        process.kill();
        process.start();
    }

    private void allow(int step) {
        sql.update("update allowance set loads = ?", EVENTS * step / STEPS / Shore.SHIPS);
    }

    /** Causes the fault when the first events of the step have taken effect. */
    private void duringStep(int step, Step fault) throws Exception {
        allow(step);
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> count("effect") > EVENTS * (step - 1) / STEPS + EVENTS / 50);
        fault.run();
        assertThat(count("sender.unhandled where state = 'DEAD'")).isZero();
    }

    /** Waits until the sender reports a backlog of this age. */
    private void awaitOutage(Duration length) {
        var trouble =
                "sender.instance_trouble i, unnest(i.codes, i.ages) t (code, age) where t.code = 'sink-fails' and t.age >= ";
        await().atMost(Patience.OF_CONTRACTS.plus(length))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> count(trouble + length.toMillis()) > 0);
    }

    private int count(String from) {
        return requireNonNull(sql.queryForObject("select count(*) from " + from, Integer.class));
    }
}
