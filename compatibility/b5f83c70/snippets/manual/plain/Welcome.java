package manual.plain;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A service that registers users, and one that sends them a mail. */
public final class Welcome {

    @EventType("user.created")
    public record UserCreated(@Subject UUID userId, String email, String name) {}

    public static void main(String[] args) throws IOException {
        try (var broker = EmbeddedBroker.at(Path.of("data", "broker")).start();
                var database = EmbeddedDatabase.at(Path.of("data", "database")).start()) {
            var dataSource = new PGSimpleDataSource();
            dataSource.setUrl(database.jdbcUrl());
            dataSource.setUser(database.user());
            dataSource.setPassword(database.password());

            try (var emails = emailService(broker.uri(), dataSource);
                    var users = userService(broker.uri(), dataSource)) {
                emails.start();
                users.start();
                register(users, "Ada", "ada@example.org");
                register(users, "Bob", "no address");
                System.out.println("Press Enter to stop.");
                System.in.read();
            }
        }
    }

    static Tidings userService(URI broker, DataSource dataSource) {
        return Tidings.builder()
                .source("urn:shop:user-service")
                .broker(RabbitBroker.builder(broker).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(dataSource, "user_service").migrate())
                .types(UserCreated.class)
                .build();
    }

    static Tidings emailService(URI broker, DataSource dataSource) {
        return Tidings.builder()
                .source("urn:shop:email-service")
                .broker(RabbitBroker.builder(broker).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(dataSource, "email_service").migrate())
                .subscribe(Subscription.of("email.user.created.queue")
                        .on(UserCreated.class, (message, tx) -> sendMail(message.data()))
                        .retry(Backoff.exponential(Duration.ofMillis(500)).attempts(3)))
                .build();
    }

    static void register(Tidings users, String name, String email) {
        users.inTransaction(tx -> {
            // Store the user here with tx.connection(): the row and the event commit together.
            tx.publish(new UserCreated(UUID.randomUUID(), email, name));
        });
    }

    private static void sendMail(UserCreated user) {
        if (!user.email().contains("@")) throw new IllegalArgumentException("invalid address: " + user.email());
        System.out.println("Mail to " + user.email() + ": Welcome, " + user.name() + "!");
    }
}
