package dev.tidings.spring;

import static dev.tidings.fixtures.RoundTrips.fewestHere;
import static dev.tidings.fixtures.RoundTrips.fewestOfWorkers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Publisher;
import dev.tidings.fixtures.RoundTrips;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** The round trips in Spring's transactions. Each count includes one statement of the application. */
public class RoundTripsTest {

    public static final String QUEUE = "trips.queue";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @ParameterizedTest
    @ValueSource(strings = {"lazy", "eager"})
    void a_transaction_sends_its_events_with_its_commit(String fetch) {
        application()
                .withPropertyValues("spring.datasource.connection-fetch=" + fetch)
                .run(context -> {
                    var berths = context.getBean(Berths.class);

                    // After a pause of the thread, the events leave first.
                    await().untilAsserted(() ->
                            assertThat(fewestHere(() -> berths.assign("Argo"))).isEqualTo(2));
                    assertThat(RoundTrips.of(() -> {
                                berths.assign("Argo");
                                harbour.entriesAfterAll(database);
                            }))
                            .as("a witnessed commit needs no proof")
                            .doesNotContain("tidings-sender");
                });
    }

    @Test
    void a_lone_message_adds_a_lookup_and_a_commit_with_its_key_and_its_events() {
        application()
                .run(context ->
                        assertThat(fewestOfWorkers(QUEUE, this::handleOne)).isEqualTo(3));
    }

    private void handleOne() {
        harbour.publish(ShipSighted.called("Argo"));
        await().until(() -> harbour.broker().waiting(QUEUE) + harbour.broker().unsettled(QUEUE) == 0);
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 4)
                .withPropertyValues(
                        "spring.datasource.hikari.data-source-properties.socketFactory=" + RoundTrips.class.getName())
                .withBean(Berths.class);
    }

    public static class Berths {
        private final JdbcClient jdbc;
        private final Publisher publisher;

        Berths(JdbcClient jdbc, Publisher publisher) {
            this.jdbc = jdbc;
            this.publisher = publisher;
        }

        @Transactional
        public void assign(String ship) {
            jdbc.sql("insert into berth values (?)").param(ship).update();
            publisher.publish(new LogWritten("berthed " + ship));
            publisher.publish(new LogWritten("charged " + ship));
        }

        @Subscribe(queue = QUEUE)
        public void on(ShipSighted sighted) {
            assign(sighted.name());
        }
    }
}
