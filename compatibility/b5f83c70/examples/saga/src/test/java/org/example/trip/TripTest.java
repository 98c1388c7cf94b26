package org.example.trip;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import org.example.trip.Messages.TripBooked;
import org.example.trip.Messages.TripRefused;
import org.example.trip.Messages.TripRequested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TripTest {

    @Test
    void a_trip_gets_a_flight_and_a_room_or_neither(@TempDir Path data) throws Exception {
        var ends = new LinkedBlockingQueue<Record>();
        var customer = Subscription.of("customer.trips.queue")
                .on(TripBooked.class, (message, tx) -> ends.add(message.data()))
                .on(TripRefused.class, (message, tx) -> ends.add(message.data()));
        try (var servers = new Servers(data);
                var airline = service("airline", servers)
                        .subscribe(Participants.airline())
                        .build();
                var hotel = service("hotel", servers)
                        .subscribe(Participants.hotel())
                        .build();
                var agency = service("agency", servers)
                        .saga(Trip.saga())
                        .subscribe(customer)
                        .build()) {
            createTables(servers);
            airline.start();
            hotel.start();
            agency.start();

            agency.inTransaction(tx -> tx.publish(new TripRequested("ada-1", "Lisbon")));
            assertThat(ends.poll(2, MINUTES)).isEqualTo(new TripBooked("ada-1"));

            agency.inTransaction(tx -> tx.publish(new TripRequested("bob-1", "Lisbon")));
            assertThat(ends.poll(2, MINUTES)).isEqualTo(new TripRefused("bob-1", "no room in Lisbon"));

            assertThat(seats(servers)).containsExactly("ada-1");
        }
    }

    /** In production, each service is a program with its own database. Here each has a schema. */
    private static Tidings.Builder service(String name, Servers servers) {
        return Tidings.builder()
                .source("urn:example:" + name)
                .broker(RabbitBroker.builder(servers.broker()).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(servers.database(), name).migrate());
    }

    private static void createTables(Servers servers) throws SQLException {
        try (var connection = servers.database().getConnection();
                var sql = connection.createStatement()) {
            sql.execute(Participants.TABLES);
        }
    }

    private static List<String> seats(Servers servers) throws SQLException {
        try (var connection = servers.database().getConnection();
                var sql = connection.createStatement();
                var rows = sql.executeQuery("select trip from seat")) {
            var trips = new ArrayList<String>();
            while (rows.next()) trips.add(rows.getString(1));
            return trips;
        }
    }
}
