package org.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitBroker;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.example.shop.orders.Orders;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ShopTest {

    @AutoClose
    private final EmbeddedDatabase database;

    private final DataSource connections;

    ShopTest() throws IOException {
        database = EmbeddedDatabase.at(Files.createTempDirectory(Path.of("target"), "database"))
                .programs(Path.of("target", "postgresql"))
                .port(0)
                .start();
        connections = new DriverManagerDataSource(database.jdbcUrl(), database.user(), database.password());
    }

    @Test
    void an_order_is_confirmed_or_undone_without_a_broker() {
        try (var shop = start()) {
            shop.getBean(Orders.class).place("tea", 500);
            shop.getBean(Orders.class).place("yacht", 99_000_000);

            awaitRows("select status from purchase order by id", "confirmed", "declined");
            awaitRows("select purchase from reservation", "tea");
        }
    }

    /** Uses an embedded broker, unless {@code -Drabbitmq=amqp://…} names a real one. */
    @Test
    @Tag("move")
    void waiting_messages_take_effect_once_after_a_move_to_rabbitmq(@TempDir Path data) {
        try (var shop = start()) {
            shop.getBean(Tidings.class).pauses().pause("billing.commands.queue", "to let messages wait");
            awaitRows("select consumers::text from tidings_broker.depths('{billing.commands.queue}')", "0");
            for (var id : List.of("a", "b", "c")) shop.getBean(Orders.class).place(id, 500);
            awaitRows("select waiting::text from tidings_broker.depths('{billing.commands.queue}')", "3");
            shop.getBean(Orders.class).place("d", 500); // under way at the stop
        }

        var real = System.getProperty("rabbitmq");
        try (var embedded = real == null ? EmbeddedBroker.at(data).port(0).start() : null) {
            var uri = embedded == null ? URI.create(String.valueOf(real)) : embedded.uri();
            try (var rabbit = RabbitBroker.builder(uri)
                    .confirmTimeout(Duration.ofMinutes(1))
                    .build()) {
                // tidings move-queues makes this call.
                assertThat(PostgresBroker.move(connections, PostgresBroker.DEFAULT_SCHEMA, rabbit))
                        .isGreaterThanOrEqualTo(3);
            }

            try (var shop = start("--tidings.broker.type=rabbitmq", "--tidings.broker.uri=" + uri)) {
                shop.getBean(Tidings.class).pauses().resume("billing.commands.queue");

                awaitRows("select distinct status from purchase", "confirmed");
                awaitRows("select purchase from charge order by 1", "a", "b", "c", "d");
                awaitRows("select purchase from reservation order by 1", "a", "b", "c", "d");
            }
        }
    }

    private ConfigurableApplicationContext start(String... more) {
        var login = Stream.of(
                "--spring.datasource.url=" + database.jdbcUrl(),
                "--spring.datasource.username=" + database.user(),
                "--spring.datasource.password=" + database.password());
        return SpringApplication.run(
                ShopApplication.class, Stream.concat(login, Stream.of(more)).toArray(String[]::new));
    }

    private void awaitRows(String sql, String... expected) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(
                                JdbcClient.create(connections).sql(sql).query().singleColumn())
                        .isEqualTo(List.of(expected)));
    }
}
