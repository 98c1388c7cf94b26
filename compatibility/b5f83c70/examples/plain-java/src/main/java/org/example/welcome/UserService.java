package org.example.welcome;

import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.URI;
import java.util.UUID;
import javax.sql.DataSource;

/** Registers users, and tells other services about them. */
public final class UserService implements AutoCloseable {

    private final Tidings tidings;

    public UserService(URI broker, DataSource database) {
        tidings = Tidings.builder()
                .source("urn:example:user-service")
                .broker(RabbitBroker.builder(broker).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database, "user_service").migrate())
                .types(UserRegistered.class)
                .build();
    }

    public void start() {
        tidings.start();
        tidings.inTransaction(tx -> {
            try (var sql = tx.connection().createStatement()) {
                sql.execute("create table if not exists users (id uuid primary key, email text not null unique)");
            }
        });
    }

    /** The event and the row commit together. If the address is taken, there is neither. */
    public void register(String email) {
        var user = new UserRegistered(UUID.randomUUID(), email);
        tidings.inTransaction(tx -> {
            tx.publish(user);
            try (var insert = tx.connection().prepareStatement("insert into users values (?, ?)")) {
                insert.setObject(1, user.userId());
                insert.setString(2, user.email());
                insert.executeUpdate();
            }
        });
    }

    @Override
    public void close() {
        tidings.close();
    }
}
