package org.example.welcome;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.URI;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Sends a mail to each new user. */
public final class EmailService implements AutoCloseable {

    private final Tidings tidings;

    public EmailService(URI broker, DataSource database, Consumer<String> mailServer) {
        tidings = Tidings.builder()
                .source("urn:example:email-service")
                .broker(RabbitBroker.builder(broker).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database, "email_service").migrate())
                .subscribe(Subscription.of("email.user.registered.queue")
                        .on(UserRegistered.class, (message, tx) -> welcome(message.data(), mailServer))
                        // Tidings tries again after any other exception.
                        .deadLetterOn(IllegalArgumentException.class))
                .build();
    }

    private static void welcome(UserRegistered user, Consumer<String> mailServer) {
        if (!user.email().contains("@")) throw new IllegalArgumentException("the address has no @");
        mailServer.accept(user.email());
    }

    public void start() {
        tidings.start();
    }

    /** Returns the messages that wait for a person. */
    public DeadLetters deadLetters() {
        return tidings.deadLetters();
    }

    @Override
    public void close() {
        tidings.close();
    }
}
