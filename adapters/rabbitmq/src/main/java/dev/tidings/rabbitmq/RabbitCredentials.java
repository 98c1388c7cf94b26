package dev.tidings.rabbitmq;

import static java.util.Objects.requireNonNull;

/** User and password for the broker, as plain text without percent-encoding. */
public record RabbitCredentials(String user, String password) {

    public RabbitCredentials {
        requireNonNull(user, "user");
        requireNonNull(password, "password");
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "RabbitCredentials[user=" + user + "]";
    }
}
