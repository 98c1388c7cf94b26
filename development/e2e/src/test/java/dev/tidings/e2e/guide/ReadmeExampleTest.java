package dev.tidings.e2e.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spring.Subscribe;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.transaction.annotation.Transactional;

/**
 * Runs the code of the README on the embedded broker and database. {@code WelcomeApplicationTest} runs the same with
 * Spring.
 */
@Tag("faults")
class ReadmeExampleTest {

    // snippet: event
    @EventType("user.created")
    public record UserCreated(@Subject UUID userId, String email, String name) {}
    // end

    private static final User ADA = new User(UUID.randomUUID(), "ada@example.org", "Ada");

    private final Mails mails = new Mails();
    private final Users users = new Users();

    @Test
    void the_code_of_the_readme_stores_a_user_and_sends_a_mail(@TempDir Path directory) throws SQLException {
        try (var embedded =
                        EmbeddedBroker.at(directory.resolve("broker")).port(0).start();
                var database = EmbeddedDatabase.at(directory.resolve("database"))
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start()) {
            var dataSource = new PGSimpleDataSource();
            dataSource.setUrl(database.jdbcUrl());
            dataSource.setUser(database.user());
            dataSource.setPassword(database.password());
            users.createTable(dataSource.getConnection());
            sendMail(embedded.uri(), dataSource);
            assertThat(users.count(dataSource.getConnection())).isOne();
        }
    }

    private void sendMail(URI uri, PGSimpleDataSource dataSource) {
        // snippet: ten-lines
        var tidings = Tidings.builder()
                .source("urn:shop:user-service")
                .broker(RabbitBroker.builder(uri).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(dataSource).migrate())
                .subscribe(Subscription.of("email.user.created.queue")
                        .on(UserCreated.class, (message, tx) -> mails.welcome(message.data())))
                .build();
        tidings.start();

        tidings.inTransaction(tx -> {
            users.insert(tx.connection(), ADA);
            tx.publish(new UserCreated(ADA.id(), ADA.email(), ADA.name()));
        });
        // end

        try (tidings) {
            await().until(() -> mails.sent.contains("ada@example.org"));
        }
    }

    /** The methods of two Spring beans. */
    @SuppressWarnings("unused") // shown, and compiled
    private static final class WithSpring {

        private final UserRepository users;
        private final Publisher publisher;
        private final AccountRepository accounts;

        WithSpring(UserRepository users, Publisher publisher, AccountRepository accounts) {
            this.accounts = accounts;
            this.users = users;
            this.publisher = publisher;
        }

        // snippet: ten-lines-in-spring
        @EventType("user.created")
        record NewUser(UUID userId, String name) {}

        @Transactional
        void register(User user) {
            users.insert(user);
            publisher.publish(new NewUser(user.id(), user.name())); // an injected bean
        }

        @Subscribe(queue = "billing.users.queue")
        void openAccount(NewUser user) {
            accounts.insert(user.userId());
        }
        // end
    }

    private interface UserRepository {
        void insert(User user);
    }

    private interface AccountRepository {
        void insert(UUID userId);
    }

    private record User(UUID id, String email, String name) {}

    private static final class Users {

        void createTable(Connection connection) throws SQLException {
            try (connection;
                    var statement = connection.createStatement()) {
                statement.execute("create table customer (id uuid primary key)");
            }
        }

        void insert(Connection connection, User user) throws SQLException {
            try (var statement = connection.prepareStatement("insert into customer values (?)")) {
                statement.setObject(1, user.id());
                statement.executeUpdate();
            }
        }

        int count(Connection connection) throws SQLException {
            try (connection;
                    var statement = connection.createStatement();
                    var row = statement.executeQuery("select count(*) from customer")) {
                row.next();
                return row.getInt(1);
            }
        }
    }

    private static final class Mails {

        private final ConcurrentLinkedQueue<String> sent = new ConcurrentLinkedQueue<>();

        void welcome(UserCreated user) {
            sent.add(user.email());
        }
    }
}
