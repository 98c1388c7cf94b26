package dev.tidings.e2e.stored;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import javax.sql.DataSource;

/** The transports on which a release has left messages. */
enum Transport {
    POSTGRES,
    RABBITMQ,
    KAFKA;

    /** A broker that is empty at first. The defaults suit queues that are in the database's dump. */
    interface Server extends AutoCloseable {

        String address();

        default void save(Path file) throws Exception {}

        default void restore(Path file) throws Exception {}

        /** Returns the dump of a database, with the ids that {@link #restore} has given to the broker's parts. */
        default String withNewIds(String dump) {
            return dump;
        }

        @Override
        default void close() {}
    }

    Server start(Path directory) throws Exception {
        return switch (this) {
            case POSTGRES -> () -> "";
            case RABBITMQ -> new RabbitDump();
            case KAFKA -> new KafkaDump(directory);
        };
    }

    Broker connect(String address, DataSource database) {
        return switch (this) {
            case POSTGRES -> PostgresBroker.of(database);
            case RABBITMQ -> RabbitBroker.builder(URI.create(address)).build();
            case KAFKA -> KafkaBroker.of(address, "yard");
        };
    }

    /** Deletes a queue behind the service's back. On Kafka, the records outlive a queue, so it does nothing. */
    void lose(String queue, String address, Sql sql) throws Exception {
        if (this == POSTGRES) sql.run("select tidings_broker.drop_queue('" + queue + "')");
        if (this == RABBITMQ) RabbitDump.delete(queue, address);
    }

    Path file(String release, String ending) {
        return Dumps.file(release, "queues").resolve(name().toLowerCase(Locale.ROOT) + ending);
    }
}
