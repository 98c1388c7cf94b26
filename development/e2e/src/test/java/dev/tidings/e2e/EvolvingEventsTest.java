package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Upcaster;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import dev.tidings.testkit.memory.InMemoryStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An event changes while services of both versions run. */
class EvolvingEventsTest {

    @RegisterExtension
    final Applications applications = new Applications();

    /** The first deployed version. */
    static final class First {

        @EventType("customer.joined")
        record CustomerJoined(@Subject String customer, String email) {}

        private First() {}
    }

    /** Adds a component that all new messages have. */
    static final class Minor {

        // snippet: minor-version
        @EventType(value = "customer.joined", version = "1.1.0")
        record CustomerJoined(@Subject String customer, String email, String language) {}
        // end

        private Minor() {}
    }

    /** Old subscribers cannot read this version, so it has another name. */
    static final class Major {

        // snippet: major-version
        @EventType("customer.joined.v2")
        record CustomerJoined(@Subject String customer, List<String> emails) {}
        // end

        private Major() {}
    }

    private <T extends Record> BlockingQueue<T> subscribe(String queue, Class<T> type, MessageFormat format) {
        var received = new LinkedBlockingQueue<T>();
        applications.start(application -> application
                .format(format)
                .store(InMemoryStore.create())
                .subscribe(Subscription.of(queue).on(type, (message, tx) -> received.add(message.data()))));
        return received;
    }

    private Tidings publisher(Class<?>... types) {
        return applications.start(
                application -> application.store(InMemoryStore.create()).types(types));
    }

    @Test
    void the_build_names_the_component_that_breaks_a_subscriber(@TempDir Path contracts) {
        var format = CloudEventsJson.format();
        ContractFolder.at(contracts).accept(format, First.CustomerJoined.class);

        // snippet: verify-contracts
        ContractFolder.at(contracts).verify(format, First.CustomerJoined.class);
        // end
        // snippet: verify-use
        ContractFolder.at(contracts).verifyUse(format, First.CustomerJoined.class);
        // end

        assertThatThrownBy(() -> ContractFolder.at(contracts).verifyUse(format, Minor.CustomerJoined.class))
                .hasMessageContaining("$.language: a required component is missing");
    }

    @Test
    void an_upcaster_completes_messages_of_an_old_publisher() {
        // snippet: upcaster
        var format = CloudEventsJson.format()
                .upcasting(List.of(Upcaster.to("customer.joined", "1.1.0", data -> data.put("language", "en"))));
        // end
        var received = subscribe("mails.queue", Minor.CustomerJoined.class, format);

        publisher(First.CustomerJoined.class)
                .inTransaction(tx -> tx.publish(new First.CustomerJoined("ada", "ada@example.org")));
        publisher(Minor.CustomerJoined.class)
                .inTransaction(tx -> tx.publish(new Minor.CustomerJoined("zoe", "zoe@example.org", "fr")));

        assertThat(List.of(take(received).language(), take(received).language()))
                .containsExactlyInAnyOrder("en", "fr");
    }

    /** Runs an old subscriber, which fails and leaves its message in the store. */
    private void fail(InMemoryStore store, Backoff backoff) {
        var old = applications.start(application -> application
                .store(store)
                .subscribe(
                        Subscription.of("mails.queue").retry(backoff).on(First.CustomerJoined.class, (message, tx) -> {
                            throw new IllegalStateException("the mail server is away");
                        })));
        old.inTransaction(tx -> tx.publish(new First.CustomerJoined("ada", "ada@example.org")));
        await().until(() -> old.deadLetters().count(UnhandledFilter.ALL)
                        + old.retries().status(UnhandledFilter.ALL).waiting()
                == 1);
        old.close();
    }

    private Tidings upgraded(InMemoryStore store, BlockingQueue<Minor.CustomerJoined> received) {
        return applications.start(application -> application
                .store(store)
                .format(CloudEventsJson.format()
                        .upcasting(
                                List.of(Upcaster.to("customer.joined", "1.1.0", data -> data.put("language", "en")))))
                .subscribe(Subscription.of("mails.queue")
                        .on(Minor.CustomerJoined.class, (message, tx) -> received.add(message.data()))));
    }

    @Test
    void old_dead_letters_are_completed_when_they_are_replayed() {
        var store = InMemoryStore.create();
        fail(store, Backoff.none());
        var received = new LinkedBlockingQueue<Minor.CustomerJoined>();

        var deadLetters = upgraded(store, received).deadLetters();
        deadLetters.replay(
                deadLetters.list(UnhandledFilter.ALL, 0, 1).getFirst().id());

        assertThat(take(received).language()).isEqualTo("en");
    }

    @Test
    void old_retries_are_completed_at_their_next_attempt() {
        var store = InMemoryStore.create();
        fail(store, Backoff.exponential(Duration.ofHours(1)));
        var received = new LinkedBlockingQueue<Minor.CustomerJoined>();

        upgraded(store, received).retries().retryNow(UnhandledFilter.ALL);

        assertThat(take(received).language()).isEqualTo("en");
    }

    @Test
    void old_scheduled_events_are_completed_when_they_are_due() {
        var store = InMemoryStore.create();
        var old = applications.start(application -> application.store(store).types(First.CustomerJoined.class));
        var received = new LinkedBlockingQueue<Minor.CustomerJoined>();
        upgraded(InMemoryStore.create(), received);

        old.inTransaction(tx -> tx.schedule(Duration.ofMillis(50), new First.CustomerJoined("ada", "ada@example.org")));

        assertThat(take(received).language()).isEqualTo("en");
    }

    @Test
    void subscribers_announce_what_they_read() {
        var store = InMemoryStore.create();
        applications.start(builder -> {
            // snippet: announce-contracts
            builder.announceContracts(new RecordContracts());
            // end
            return builder.store(store)
                    .subscribe(Subscription.of("mails.queue").on(First.CustomerJoined.class, (message, tx) -> {}));
        });

        await().untilAsserted(() -> assertThat(store.parts().announcements().list())
                .singleElement()
                .satisfies(announced -> {
                    assertThat(announced.queue()).isEqualTo("mails.queue");
                    assertThat(announced.contract()).contains("customer.joined", "email");
                }));
    }

    @Test
    void an_old_subscriber_reads_messages_of_a_new_publisher() {
        var received = subscribe("mails.queue", First.CustomerJoined.class, CloudEventsJson.format());

        publisher(Minor.CustomerJoined.class)
                .inTransaction(tx -> tx.publish(new Minor.CustomerJoined("zoe", "zoe@example.org", "fr")));

        assertThat(take(received)).isEqualTo(new First.CustomerJoined("zoe", "zoe@example.org"));
    }

    @Test
    void a_major_version_stands_beside_the_old_one() {
        var old = subscribe("mails.queue", First.CustomerJoined.class, CloudEventsJson.format());
        var present = subscribe("letters.queue", Major.CustomerJoined.class, CloudEventsJson.format());

        publisher(First.CustomerJoined.class, Major.CustomerJoined.class).inTransaction(tx -> {
            tx.publish(new First.CustomerJoined("ada", "ada@example.org"));
            tx.publish(new Major.CustomerJoined("ada", List.of("ada@example.org", "ada@example.com")));
        });

        assertThat(take(old).email()).isEqualTo("ada@example.org");
        assertThat(take(present).emails()).hasSize(2);
    }
}
