package dev.tidings.shop.demo;

import java.util.Locale;

/** The place of the demo's queues. */
public enum Transport {
    /** An AMQP broker, embedded or real. */
    RABBITMQ,
    /** Tables in the database of the services. */
    POSTGRES,
    /** One node of Apache Kafka, in a process of its own. */
    KAFKA;

    /** Returns the value of {@code --transport} and of {@code tidings.broker.type}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
