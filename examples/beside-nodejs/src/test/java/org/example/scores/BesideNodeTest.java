package org.example.scores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BesideNodeTest {

    private static final int EVENTS = 100;

    private final List<UserScored> firstBoard = new CopyOnWriteArrayList<>();
    private final List<UserScored> secondBoard = new CopyOnWriteArrayList<>();

    @Test
    void both_services_exchange_events_in_order_and_take_over_each_others_queue(@TempDir Path data) throws IOException {
        try (var embedded = EmbeddedBroker.at(data.resolve("broker")).port(0).start();
                var database = EmbeddedDatabase.at(data.resolve("database"))
                        .programs(Path.of("target", "postgresql"))
                        .port(0)
                        .start();
                var pool = new HikariDataSource()) {
            pool.setJdbcUrl(database.jdbcUrl());
            pool.setUsername(database.user());
            pool.setPassword(database.password());
            var broker =
                    URI.create(System.getProperty("rabbitmq", embedded.uri().toString()));

            try (var java = new ScoreService(broker, pool, "scores.first", firstBoard::add);
                    var node = new NodeService(broker, "scores.second", secondBoard::add)) {
                play(java, node, 0);
            }
            try (var node = new NodeService(broker, "scores.first", firstBoard::add);
                    var java = new ScoreService(broker, pool, "scores.second", secondBoard::add)) {
                play(java, node, EVENTS);
            }
        }
    }

    private void play(ScoreService java, NodeService node, int from) {
        for (int points = from; points < from + EVENTS; points++) {
            java.score("ada", points);
            node.score("grace", points);
        }

        var inOrder = IntStream.range(0, from + EVENTS).boxed().toList();
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            for (var board : List.of(firstBoard, secondBoard))
                for (var user : List.of("ada", "grace"))
                    assertThat(board)
                            .filteredOn(each -> each.user().equals(user))
                            .map(UserScored::points)
                            .isEqualTo(inOrder);
        });
    }
}
