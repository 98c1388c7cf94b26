package dev.tidings.e2e.trouble;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import tools.jackson.databind.json.JsonMapper;

/** One RabbitMQ with a vhost for each case, and one PostgreSQL. */
final class Servers implements AutoCloseable {

    private final RabbitNode rabbit;
    private final EmbeddedDatabase database;
    private final HikariDataSource forPeople;
    private final CountDownLatch allButOne;

    Servers(Path directory, List<String> vhosts) throws IOException {
        allButOne = new CountDownLatch(vhosts.size() - 1);
        var definitions = Map.of(
                "vhosts", vhosts.stream().map(name -> Map.of("name", name)).toList(),
                "permissions",
                        vhosts.stream()
                                .map(name -> Map.of(
                                        "user", "guest", "vhost", name, "configure", ".*", "write", ".*", "read", ".*"))
                                .toList());
        var file = Files.writeString(
                directory.resolve("definitions.json"), JsonMapper.shared().writeValueAsString(definitions));
        database = EmbeddedDatabase.at(directory.resolve("database"))
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        forPeople = pool(database.port(), 10);
        rabbit = RabbitNode.start();
        rabbit.ctl("import_definitions", file.toString());
    }

    void caseEnded() {
        allButOne.countDown();
    }

    /** Waits until all other cases have ended. Only one case may call it. */
    void awaitAlone() throws InterruptedException {
        allButOne.await();
    }

    RabbitNode rabbit() {
        return rabbit;
    }

    EmbeddedDatabase database() {
        return database;
    }

    /** Returns the connections of the consoles and of the test itself. */
    DataSource forPeople() {
        return forPeople;
    }

    HikariDataSource pool(int port, int size) {
        var config = new HikariConfig();
        config.setJdbcUrl(database.jdbcUrl().replace(":" + database.port() + "/", ":" + port + "/"));
        config.setUsername(database.user());
        config.setPassword(database.password());
        config.setMaximumPoolSize(size);
        config.setMinimumIdle(1);
        return new HikariDataSource(config);
    }

    @Override
    public void close() {
        try (rabbit;
                database) {
            forPeople.close();
        }
    }
}
