package dev.tidings.e2e.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.internal.process.Watchdog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A record whose handler ends the process at each attempt. Kafka itself does not flag its redelivery. */
@Tag("faults")
class KillerRecordTest {
    private static final int OTHERS = 200;
    private static final int MOST_STARTS = 6;

    @EventType("mine.dug")
    record Dug(@Subject String place) {}

    @TempDir
    Path directory;

    @Test
    void a_record_that_kills_its_process_is_parked_and_the_others_take_effect_once() throws Exception {
        try (var server = EmbeddedDatabase.at(directory)
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start();
                var pool =
                        Worker.pool(server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password())) {
            var sql = JdbcClient.create(pool);
            sql.sql("create table hole (place text)").update();
            try (var first = Worker.service(SharedKafka.servers(), pool)
                    .subscribe(Worker.DIGGING)
                    .build()) {
                first.start();
            }
            try (var publisher =
                    Worker.service(SharedKafka.servers(), pool).types(Dug.class).build()) {
                publisher.start();
                publisher.publisher().publish(new Dug("killer"));
                for (int i = 0; i < OTHERS; i++) publisher.publisher().publish(new Dug("place-" + i));
            }

            for (int starts = 0; starts < MOST_STARTS && !isOver(sql); starts++) {
                var worker = start(pool.getJdbcUrl());
                try {
                    await().until(() -> !worker.isAlive() || isOver(sql));
                } finally {
                    worker.destroyForcibly().waitFor();
                }
            }

            assertThat(deadLetters(sql)).containsExactly("killer its-process-died");
            assertThat(holes(sql)).hasSize(OTHERS).doesNotHaveDuplicates();
        }
    }

    private static boolean isOver(JdbcClient sql) {
        return holes(sql).size() >= OTHERS && !deadLetters(sql).isEmpty();
    }

    private static List<String> holes(JdbcClient sql) {
        return texts(sql, "select place from hole");
    }

    private static List<String> deadLetters(JdbcClient sql) {
        return texts(sql, "select subject || ' ' || reason from tidings.unhandled where state = 'DEAD'");
    }

    private static List<String> texts(JdbcClient sql, String query) {
        return sql.sql(query).query((row, number) -> row.getString(1)).list();
    }

    private static Process start(String url) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var worker = new ProcessBuilder(
                        java,
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Worker.class.getName(),
                        SharedKafka.servers(),
                        url)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("target/killer-record.log")))
                .start();
        Watchdog.over(worker);
        return worker;
    }

    static final class Worker {
        static final Subscription DIGGING = Subscription.of("digging")
                .retry(Backoff.none())
                .on(Dug.class, (message, tx) -> {
                    if (message.data().place().equals("killer"))
                        Runtime.getRuntime().halt(137);
                    try (var insert = tx.connection().prepareStatement("insert into hole values (?)")) {
                        insert.setString(1, message.data().place());
                        insert.execute();
                    }
                });

        private Worker() {}

        public static void main(String[] arguments) {
            service(arguments[0], pool(arguments[1])).subscribe(DIGGING).build().start();
        }

        static HikariDataSource pool(String url) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            return pool;
        }

        static Tidings.Builder service(String servers, DataSource pool) {
            return Tidings.builder()
                    .source("urn:test:mine")
                    .broker(KafkaBroker.of(servers, "mine"))
                    .store(PostgresStore.of(pool).migrate())
                    .format(CloudEventsJson.format())
                    .startTimeout(Patience.OF_CONTRACTS);
        }
    }
}
