package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerStatus;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.Idle;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.ReplicatedPostgres;
import dev.tidings.postgres.fixtures.TroubledBroker;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.FailoverTest;
import dev.tidings.spi.Broker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies of {@code docs/operations/failover.md} for commits that a promoted standby lacks. */
@Tag("release-large")
class LostCommitsTest {

    private static final String LOSING = "losing.queue";
    private static final String OTHER = "other.queue";
    private static final StreamId ADA = StreamId.of("customer", "ada");

    @EventType("customer.named")
    record Named(@Subject String customer, @Personal String name) {}

    /** The broker, and the database of a service that loses nothing. */
    @RegisterExtension
    final World world = new World();

    @TempDir
    Path directory;

    private final AtomicBoolean isBroken = new AtomicBoolean(true);

    /** Message 1 is handled, 2 is parked, and 3 leaves the outbox, all in commits that are lost. */
    @Test
    void messages_of_lost_commits_take_effect_once_in_each_service_when_they_are_published_again() throws Exception {
        var other = world.start(application -> application.subscribe(Subscription.of(OTHER)
                .on(Moved.class, (message, tx) -> world.effect(tx::connection, message.id(), "other"))));
        var broker = new TroubledBroker(world.broker().connect());
        try (var servers = new ReplicatedPostgres(directory);
                var losing = start(servers, broker)) {
            broker.pretends(new BrokerStatus.Disconnected("a cable"));
            losing.inTransaction(tx -> publish(tx, 3));
            servers.cutOffStandby();
            broker.pretends(null);
            publish(other.publisher(), 1);
            publish(other.publisher(), 2);
            await().until(() -> effects(servers).equals(List.of("1", "3"))
                    && losing.deadLetters().count(UnhandledFilter.ALL) == 1
                    && servers.onPrimary("select id from tidings.outbox").isEmpty());
            Idle.await(world, LOSING, OTHER);

            servers.failOver();
            await().until(() -> effects(servers).equals(List.of("3")));
            isBroken.set(false);
            publish(other.publisher(), 1);
            publish(other.publisher(), 2);

            await().until(() -> effects(servers).size() >= 3);
            Idle.await(world, LOSING, OTHER);
            assertThat(effects(servers)).containsExactly("1", "2", "3");
            assertThat(world.texts("select id from {schema}.effect order by id"))
                    .containsExactly("1", "2", "3");
        }
    }

    @Test
    void a_person_whose_erasure_was_lost_can_be_erased_again() throws Exception {
        try (var servers = new ReplicatedPostgres(directory);
                var losing = start(servers, world.broker().connect())) {
            var named = new Named("ada", "Ada");
            var erased = new Named("ada", Personal.ERASED);
            var events = losing.events();
            losing.inTransaction(tx -> events.append(tx, ADA, ExpectedVersion.noStream(), List.of(named)));
            servers.cutOffStandby();
            losing.inTransaction(tx -> events.erasePerson(tx, "ada"));
            awaitFirstEvent(losing, erased);

            servers.failOver();
            awaitFirstEvent(losing, named);
            await().ignoreExceptionsInstanceOf(UnavailableException.class).until(() -> {
                losing.inTransaction(tx -> events.erasePerson(tx, "ada"));
                return true;
            });

            awaitFirstEvent(losing, erased);
        }
    }

    /** Tries again while the pool has connections to a server that is gone. */
    private static void awaitFirstEvent(Tidings tidings, Named expected) {
        await().ignoreExceptionsInstanceOf(UnavailableException.class)
                .until(() -> expected.equals(
                        tidings.events().read(ADA, 0, 1).getFirst().data()));
    }

    private static void publish(Publisher publisher, long number) {
        publisher.publish(
                new Moved("thing " + number, number), PublishOptions.none().id(Long.toString(number)));
    }

    private static List<String> effects(ReplicatedPostgres servers) throws SQLException {
        return servers.onPrimary("select number from effect order by number");
    }

    private Tidings start(ReplicatedPostgres servers, Broker broker) {
        var tidings = Tidings.builder()
                .source("urn:tidings:losing")
                .broker(broker)
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(servers.pool(FailoverTest.TO_PRIMARY)))
                .masterKeys(Base64.getEncoder().encodeToString(new byte[32]))
                .types(Named.class)
                .subscribe(Subscription.of(LOSING)
                        .deadLetterOn(IllegalStateException.class)
                        .on(Moved.class, (message, tx) -> {
                            long number = message.data().number();
                            if (number == 2 && isBroken.get()) throw new IllegalStateException("not yet");
                            Mover.effect(tx, number);
                        }))
                .build();
        tidings.start();
        return tidings;
    }
}
