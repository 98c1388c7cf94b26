package dev.tidings.e2e.personal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Upcaster;
import dev.tidings.e2e.Applications;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.PersonErased;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Personal data can be erased. */
public class PersonalDataTest {

    public static final String MASTER_KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    private static final String OTHER_KEY = "/////////////////////////////////////////w8=";

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();

    // snippet: personal
    record Address(String street, String city) {}

    @EventType("customer.registered")
    record CustomerRegistered(
            @Subject String customerId,
            @Personal String name,
            @Personal @Nullable Address address,
            String language) {}
    // end

    /** Has data of several persons, and a list in another record. */
    record Hobbies(
            String owner, @Personal(of = "owner") @Nullable List<String> names) {}

    @EventType("letter.sent")
    record LetterSent(
            @Subject long id,
            long writer,

            @Personal(of = "writer", erased = "nobody@example.org")
            String from,

            List<Hobbies> about) {}

    private static final CustomerRegistered ADA =
            new CustomerRegistered("ada", "Ada Lovelace", new Address("St James's Square 12", "London"), "en");
    private static final CustomerRegistered ERASED = new CustomerRegistered("ada", "(erased)", null, "en");

    private Tidings application(Projection... projections) {
        return applications.start(application -> {
            for (var projection : projections) application.project(projection);
            return application.store(store).masterKeys(MASTER_KEY).types(CustomerRegistered.class);
        });
    }

    private static void register(Tidings tidings, CustomerRegistered customer) {
        tidings.inTransaction(tx -> tidings.events()
                .append(tx, StreamId.of("customer", customer.customerId()), ExpectedVersion.any(), List.of(customer)));
    }

    private static List<Object> events(Tidings tidings) {
        return tidings.events().read(StreamId.of("customer", "ada"), 0, 100).stream()
                .<Object>map(StoredEvent::data)
                .toList();
    }

    private static boolean erase(Tidings tidings, String customer) {
        // snippet: erase
        boolean erased = tidings.callInTransaction(tx -> tidings.events().erasePerson(tx, customer));
        // end
        return erased;
    }

    @Test
    void an_erasure_leaves_later_data_readable() {
        var tidings = application();
        register(tidings, ADA);
        register(tidings, new CustomerRegistered("grace", "Grace Hopper", null, "en"));
        assertThat(events(tidings)).containsExactly(ADA);

        assertThat(erase(tidings, "ada")).isTrue();
        register(tidings, ADA);

        assertThat(events(tidings)).containsExactly(ERASED, ADA);
        assertThat(tidings.events()
                        .read(StreamId.of("customer", "grace"), 0, 1)
                        .getFirst()
                        .data())
                .isEqualTo(new CustomerRegistered("grace", "Grace Hopper", null, "en"));
        assertThat(erase(tidings, "charles")).isFalse();
    }

    @Test
    void a_rolled_back_key_encrypts_nothing_later() {
        var tidings = application();
        assertThatThrownBy(() -> tidings.inTransaction(tx -> {
                    tidings.events().append(tx, StreamId.of("customer", "ada"), ExpectedVersion.any(), List.of(ADA));
                    throw new IllegalStateException("no");
                }))
                .hasMessage("no");

        tidings.inTransaction(tx -> {
            var savepoint = tx.connection().setSavepoint();
            tidings.events().append(tx, StreamId.of("customer", "ada"), ExpectedVersion.any(), List.of(ADA));
            tx.connection().rollback(savepoint);
            tidings.events().append(tx, StreamId.of("customer", "ada"), ExpectedVersion.any(), List.of(ADA));
        });

        assertThat(events(tidings)).containsExactly(ADA);
    }

    @Test
    void a_projection_hears_of_an_erasure_in_order() {
        Map<String, String> names = new ConcurrentHashMap<>();
        var seen = new CopyOnWriteArrayList<Object>();
        // snippet: erased-projection
        var projection = Projection.named("customer-names")
                .on(
                        CustomerRegistered.class,
                        (event, tx) -> names.put(
                                event.data().customerId(), event.data().name()))
                .on(PersonErased.class, (event, tx) -> names.remove(event.data().person()));
        // end
        var tidings = application(
                projection,
                Projection.named("all")
                        .on(CustomerRegistered.class, (event, tx) -> seen.add(event.data()))
                        .on(PersonErased.class, (event, tx) -> seen.add(event.data())));
        register(tidings, ADA);
        await().until(() -> names.containsKey("ada") && seen.size() == 1);

        erase(tidings, "ada");

        await().until(() -> !names.containsKey("ada"));
        await().until(() -> seen.size() == 2);
        assertThat(seen).containsExactly(ADA, new PersonErased("ada"));
    }

    @Test
    void a_record_may_have_data_of_several_persons() {
        var letter = new LetterSent(
                1,
                4711,
                "ada@example.org",
                List.of(new Hobbies("grace", List.of("compilers")), new Hobbies("charles", List.of("engines"))));
        var stream = StreamId.of("letter", 1);
        var tidings = applications.start(
                application -> application.store(store).masterKeys(MASTER_KEY).types(LetterSent.class));
        tidings.inTransaction(tx -> tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(letter)));
        assertThat(tidings.events().read(stream, 0, 1).getFirst().data()).isEqualTo(letter);

        erase(tidings, "4711");
        erase(tidings, "grace");

        assertThat(tidings.events().read(stream, 0, 1).getFirst().data())
                .isEqualTo(new LetterSent(
                        1,
                        4711,
                        "nobody@example.org",
                        List.of(new Hobbies("grace", null), new Hobbies("charles", List.of("engines")))));
    }

    /** Another service's record, with fewer components and without {@code @Personal}. */
    @EventType("customer.registered")
    record Recipient(String customerId, String name) {}

    @Test
    void a_subscriber_reads_what_its_keys_allow() {
        var here = new CopyOnWriteArrayList<Object>();
        var elsewhere = new CopyOnWriteArrayList<Object>();
        var tidings = applications.start(application -> application
                .store(store)
                .masterKeys(MASTER_KEY)
                .subscribe(Subscription.of("here.queue")
                        .on(CustomerRegistered.class, (message, tx) -> here.add(message.data()))));
        applications.start(application -> application
                .store(InMemoryStore.create())
                .masterKeys(MASTER_KEY)
                .subscribe(Subscription.of("elsewhere.queue")
                        .on(CustomerRegistered.class, (message, tx) -> elsewhere.add(message.data()))));
        applications.start(application -> application.subscribe(
                Subscription.of("third.queue").on(Recipient.class, (message, tx) -> elsewhere.add(message.data()))));

        tidings.inTransaction(tx -> tx.publish(ADA));

        await().until(() -> here.size() == 1 && elsewhere.size() == 2);
        assertThat(here).containsExactly(ADA);
        assertThat(elsewhere).containsExactlyInAnyOrder(ERASED, new Recipient("ada", "(erased)"));
    }

    @Test
    void an_upcaster_sees_data_that_were_decrypted() {
        register(application(), ADA);
        var upcaster = Upcaster.to("customer.registered", "1.1.0", data -> {
            data.put("name", requireNonNull(data.get("name")).toString().toUpperCase(Locale.ROOT));
        });

        var tidings = applications.start(application -> application
                .format(CloudEventsJson.format().upcasting(List.of(upcaster)))
                .store(store)
                .masterKeys(MASTER_KEY)
                .types(CustomerRegistered.class));

        assertThat(events(tidings)).containsExactly(new CustomerRegistered("ada", "ADA LOVELACE", ADA.address(), "en"));
    }

    @Test
    void a_missing_or_wrong_master_key_is_refused() {
        assertThatThrownBy(() -> applications
                        .builder()
                        .store(store)
                        .types(CustomerRegistered.class)
                        .build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("customer.registered", "tidings.personal-data.master-keys", "openssl rand");
        assertThatThrownBy(() -> applications
                        .builder()
                        .store(store)
                        .masterKeys("secret-in-the-wrong-form")
                        .build())
                .hasMessageContaining("not 32 bytes in Base64")
                .hasMessageNotContaining("secret");
        register(application(), ADA);

        assertThatThrownBy(() -> applications.start(application ->
                        application.store(store).masterKeys(OTHER_KEY).types(CustomerRegistered.class)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("Add the missing one")
                .hasMessageNotContainingAny(MASTER_KEY, OTHER_KEY);
    }

    @Test
    void an_old_master_key_still_decrypts() {
        register(application(), ADA);

        var tidings = applications.start(application ->
                application.store(store).masterKeys(OTHER_KEY, MASTER_KEY).types(CustomerRegistered.class));

        assertThat(events(tidings)).containsExactly(ADA);
    }

    @Test
    void personal_data_needs_a_transaction_with_a_store() {
        var plain = applications.start(application -> application.types(CustomerRegistered.class));
        var tidings = application();

        assertThatThrownBy(() -> plain.inTransaction(tx -> tx.publish(ADA)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("needs a store and a master key");
        assertThatThrownBy(() -> tidings.publisher().publish(ADA))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("in a transaction");
    }

    @EventType("mark.missing")
    record WithoutPerson(@Personal String name) {}

    @EventType("mark.itself")
    record OfItself(@Subject @Personal String name) {}

    @EventType("mark.required")
    record NeverNull(@Subject String id, @Personal LocalDate birthday) {}

    @Test
    void a_wrong_mark_is_refused_at_the_start() {
        assertThatThrownBy(
                        () -> applications.builder().types(WithoutPerson.class).build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("does not name its person");
        assertThatThrownBy(() -> applications.builder().types(OfItself.class).build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("cannot be personal itself");
        assertThatThrownBy(() -> applications.builder().types(NeverNull.class).build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("Make it @Nullable");
    }
}
