package dev.tidings.operations.queue;

import dev.tidings.operations.Service;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.access.QueueSession;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.doctor.QueueSchema;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.spi.Broker;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** The way to the broker of a service. */
public interface QueueAccess {

    /** Connects. The caller closes the session. */
    QueueSession open(Service service) throws SQLException, UnreachableException;

    /** Returns the way to the broker that the variables name, or else to the queues in the service's database. */
    static QueueAccess of(EnvironmentVariables environment) {
        return service -> {
            var uri = environment.brokerUri();
            if (uri != null) return rabbit(BrokerAccess.of(uri));
            if (environment.kafkaServers() != null)
                return KafkaAccess.of(environment).with(() -> List.of(service)).queues();
            var schemas =
                    Optional.ofNullable(environment.queuesSchema()).stream().toList();
            var shared = environment.ofQueues();
            try {
                return shared == null ? postgres(service.database(), schemas) : separate(shared, schemas);
            } catch (UnreachableException e) {
                throw e.reworded(environment::aboutQueues);
            }
        };
    }

    static QueueSession rabbit(BrokerAccess access) throws UnreachableException {
        return sessionOf(List.of(access.start()));
    }

    /**
     * Needs no started broker, so it holds no connection and creates no table.
     *
     * @param chosen the schemas of the queues; empty to find them
     */
    static QueueSession postgres(DataSource database, List<String> chosen) throws SQLException, UnreachableException {
        var brokers = QueueSchema.namesIn(database).stream()
                .filter(schema -> chosen.isEmpty() || chosen.contains(schema))
                .map(schema -> PostgresBroker.builder(database).schema(schema).build())
                .toList();
        if (brokers.isEmpty()) throw noBroker("none is named, and no queues were found in the database");
        return sessionOf(brokers);
    }

    static UnreachableException noBroker(String reason) {
        return new UnreachableException(
                "broker",
                reason,
                "Name the service's broker with " + EnvironmentVariables.BROKER_URI + ", "
                        + EnvironmentVariables.KAFKA_SERVERS + " or " + EnvironmentVariables.QUEUES_URL + ".");
    }

    private static QueueSession separate(EnvironmentVariables shared, List<String> schemas)
            throws SQLException, UnreachableException {
        var database = DatabaseAccess.of(shared);
        try {
            var session = postgres(database.reachable(), schemas);
            return new QueueSession(session.transport(), session.admins(), () -> {
                try (database) {
                    session.close();
                }
            });
        } catch (SQLException | UnreachableException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private static QueueSession sessionOf(List<Broker> brokers) {
        var admins = brokers.stream().map(each -> each.admin().queues()).toList();
        return new QueueSession(brokers.getFirst().system(), admins, () -> brokers.forEach(Broker::close));
    }
}
