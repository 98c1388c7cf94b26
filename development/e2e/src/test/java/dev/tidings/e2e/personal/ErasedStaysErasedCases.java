package dev.tidings.e2e.personal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.ReplyType;
import dev.tidings.StoreException;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.Applications;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Data that was read under an erased key gets no other key, and reaches no later handler. */
abstract class ErasedStaysErasedCases {

    private static final String NAME = "Ada Lovelace";
    private static final String ERASED = Personal.ERASED;

    @RegisterExtension
    final Applications applications = new Applications();

    private final String ada = UUID.randomUUID().toString();
    private final StreamId stream = StreamId.of("customer", ada);
    private final Ciphertexts written = new Ciphertexts();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final AtomicBoolean hasWaited = new AtomicBoolean();

    @SuppressWarnings("NullAway.Init") // each test starts it
    private Tidings tidings;

    @EventType("guest.named")
    record Named(@Subject String guest, @Personal String name) {}

    @EventType("guest.greeted")
    record Greeted(@Subject String guest, @Personal String text) {}

    @CommandType("guest.write")
    record Write(@Subject String guest, @Personal String name) implements Command<Letter> {}

    @ReplyType("guest.letter")
    record Letter(@Subject String guest, @Personal String text) {}

    record Guest(String id, @Personal(of = "id") String name) {}

    /** Returns the same store for one test. */
    abstract Store store();

    abstract DataSource dataSource();

    private void start(UnaryOperator<Tidings.Builder> settings) {
        tidings = applications.start(application -> settings.apply(application
                .format(written)
                .store(store())
                .masterKeys(PersonalDataTest.MASTER_KEY)
                .types(Named.class, Greeted.class)));
    }

    private void name(Transaction tx, String name) {
        tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(new Named(ada, name)));
    }

    private void name(String name) {
        tidings.inTransaction(tx -> name(tx, name));
    }

    private List<String> names() {
        return tidings.events().read(stream, 0, 100).stream()
                .map(StoredEvent::data)
                .map(event -> ((Named) event).name())
                .toList();
    }

    /** Commits an erasure, as the command line does. */
    private void eraseElsewhere() {
        store().parts().personalKeys().erase(ada);
    }

    private void assertThatTheNameIsGone() {
        assertThat(written.readable(NAME, store())).isEmpty();
    }

    @Test
    void a_saga_that_erases_its_person_keeps_no_name() {
        var saga = Saga.named("farewell", 1, Guest.class)
                .startedBy(Named.class, Named::guest, named -> new Guest(named.guest(), named.name()))
                .local("erase", (guest, tx) -> {
                    tidings.events().erasePerson(tx, guest.id());
                    return guest;
                })
                .step(
                        "write",
                        Write.class,
                        guest -> new Write(guest.id(), guest.name()),
                        step -> step.onReply((guest, letter) -> Outcome.proceed(guest))
                                .irreversible())
                .completedBy(Greeted.class, guest -> new Greeted(guest.id(), guest.name()));
        start(application -> application
                .saga(saga)
                .subscribe(Subscription.of("letters")
                        .answer(
                                Write.class,
                                (write, tx) -> new Letter(ada, write.data().name())))
                .subscribe(Subscription.of("end")
                        .on(
                                Greeted.class,
                                (greeted, tx) -> seen.add(greeted.data().text()))));

        tidings.inTransaction(tx -> tx.publish(new Named(ada, NAME)));

        await().until(() -> !seen.isEmpty());
        assertThat(seen).containsExactly(ERASED);
        assertThatTheNameIsGone();
    }

    /** Notes the name that it knows, and runs the command. */
    private Decider<Runnable, Guest, Named> noting() {
        return new Decider<Runnable, Guest, Named>(
                        new Guest(ada, ""),
                        (command, guest) -> {
                            seen.add(guest.name());
                            command.run();
                            return List.of(new Named(ada, guest.name()));
                        },
                        (guest, named) -> new Guest(ada, named.name()))
                .with(new Snapshots<>(Guest.class, 1, 1));
    }

    @Test
    void a_snapshot_that_is_saved_after_the_erasure_keeps_no_name() {
        start(application -> application);
        name(NAME);

        tidings.inTransaction(tx -> tidings.events().handle(tx, noting(), stream, this::eraseElsewhere));
        start(application -> application);
        tidings.inTransaction(tx -> tidings.events().handle(tx, noting(), stream, () -> {}));

        assertThat(seen).containsExactly(NAME, ERASED);
        assertThatTheNameIsGone();
    }

    @Test
    void a_handler_that_runs_during_the_erasure_passes_no_name_on() {
        start(application -> application.subscribe(Subscription.of("greetings").on(Named.class, (named, tx) -> {
            var greeted = new Greeted(ada, "Dear " + named.data().name());
            eraseElsewhere();
            tidings.inTransaction(other -> other.publish(greeted));
            tx.publish(greeted);
            tx.schedule(Duration.ofDays(1), greeted);
            name(tx, greeted.text());
        })));

        tidings.inTransaction(tx -> tx.publish(new Named(ada, NAME)));

        await().until(() -> !names().isEmpty());
        assertThat(names()).containsExactly(ERASED);
        assertThatTheNameIsGone();
    }

    @Test
    void a_name_from_a_stream_is_not_written_after_the_erasure() {
        start(application -> application);
        name(NAME);

        tidings.inTransaction(tx -> {
            var name = names().getFirst();
            eraseElsewhere();
            name(tx, name);
        });

        assertThat(names()).containsExactly(ERASED, ERASED);
    }

    @Test
    void a_joined_transaction_fails_as_a_conflict_after_an_erasure() throws SQLException {
        start(application -> application);
        name(NAME);
        try (var connection = dataSource().getConnection()) {
            connection.setAutoCommit(false);
            var tx = tidings.join(connection);
            var events = tidings.events().handle(tx, noting(), stream, () -> {});
            eraseElsewhere();

            assertThatThrownBy(() -> tx.publishAll(events))
                    .isInstanceOf(StoreException.class)
                    .matches(DatabaseOutage::isConflict);
            connection.rollback();
            name(tx, "Ada King");
            connection.commit();
        }
        assertThat(names()).containsExactly(ERASED, "Ada King");
    }

    @Test
    void a_person_registers_again_in_the_transaction_of_the_erasure() {
        start(application -> application);

        tidings.inTransaction(tx -> {
            name(tx, NAME);
            tidings.events().erasePerson(tx, ada);
            name(tx, "Ada King");
            tidings.events().handle(tx, noting(), stream, () -> {});
        });

        assertThat(names()).containsExactly(ERASED, "Ada King", "Ada King");
    }

    @Test
    void a_new_registration_is_not_mixed_with_erased_data() {
        start(application -> application);
        name(NAME);

        assertThatThrownBy(() -> tidings.inTransaction(tx -> {
                    var before = names().getLast();
                    eraseElsewhere();
                    CompletableFuture.runAsync(() -> name("Ada King"), Thread::startVirtualThread)
                            .join();
                    name(tx, before + " is now " + names().getLast());
                }))
                .matches(DatabaseOutage::isConflict);

        assertThat(names()).containsExactly(ERASED, "Ada King");
    }

    @Test
    void a_key_that_was_read_and_rolled_back_encrypts_nothing_later() {
        start(application -> application);

        tidings.inTransaction(tx -> {
            var savepoint = tx.connection().setSavepoint();
            name(tx, NAME);
            tidings.events().handle(tx, noting(), stream, () -> {});
            tx.connection().rollback(savepoint);
            name(tx, "Ada King");
        });

        assertThat(names()).containsExactly("Ada King");
    }

    @Test
    void a_message_that_waited_for_its_turn_is_read_as_erased() {
        var greeted = new CompletableFuture<Boolean>();
        start(application -> application.subscribe(Subscription.of("in-order")
                .ordered()
                .on(Greeted.class, (message, tx) -> greeted.complete(true))
                .on(Named.class, (named, tx) -> {
                    seen.add(named.data().name());
                    greeted.get(); // the consumer has then read both names
                    eraseElsewhere();
                })));

        tidings.inTransaction(tx -> tx.publishAll(List.of(new Named(ada, NAME), new Named(ada, NAME))));
        await().until(() -> !seen.isEmpty());
        tidings.inTransaction(tx -> tx.publish(new Greeted("grace", "Hello")));

        await().until(() -> seen.size() == 2);
        assertThat(seen).containsExactly(NAME, ERASED);
    }

    @Test
    void later_messages_of_a_batch_are_read_as_erased() {
        var isPublished = new CompletableFuture<Boolean>();
        start(application -> application.subscribe(Subscription.of("together")
                .concurrency(1)
                .batched(10)
                .on(Greeted.class, (message, tx) -> isPublished.get())
                .on(Named.class, (named, tx) -> {
                    seen.add(named.data().name());
                    eraseElsewhere();
                })));

        var named = new Named(ada, NAME);
        tidings.inTransaction(tx -> tx.publishAll(List.<Record>of(new Greeted("grace", "Hello"), named, named, named)));
        isPublished.complete(true);

        await().until(() -> seen.size() == 3);
        assertThat(seen).containsExactly(NAME, ERASED, ERASED);
    }

    @Test
    void later_events_of_a_page_are_read_as_erased() {
        start(application -> application.project(Projection.named("names").on(Named.class, (named, tx) -> {
            seen.add(named.data().name());
            eraseElsewhere();
        })));

        var named = new Named(ada, NAME);
        tidings.inTransaction(tx -> tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(named, named)));

        await().until(() -> seen.size() == 2);
        assertThat(seen).containsExactly(NAME, ERASED);
    }

    @Test
    void a_command_that_waited_for_its_lock_is_read_as_erased() {
        exchangeLetter(new ForwardingStore(store()) {
            @Override
            public Answers answers() {
                return erasingAt("openAndCount", Answers.class, super.answers());
            }
        });

        assertThat(seen).containsExactly(ERASED, ERASED);
    }

    @Test
    void a_reply_that_waited_for_its_saga_is_read_as_erased() {
        exchangeLetter(new ForwardingStore(store()) {
            @Override
            public SagaStore sagaStore() {
                return erasingAt("lock", SagaStore.class, super.sagaStore());
            }
        });

        assertThat(seen).containsExactly(NAME, ERASED);
    }

    /** Commits the erasure while the first call of a method waits. */
    private <T> T erasingAt(String name, Class<T> port, T real) {
        return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, (proxy, method, values) -> {
                    if (method.getName().equals(name) && !hasWaited.getAndSet(true)) eraseElsewhere();
                    return method.invoke(real, values);
                }));
    }

    private void exchangeLetter(Store store) {
        var saga = Saga.named("letter", 1, Guest.class)
                .startedBy(Named.class, Named::guest, named -> new Guest(named.guest(), named.name()))
                .step(
                        "write",
                        Write.class,
                        guest -> new Write(guest.id(), guest.name()),
                        step -> step.onReply((guest, letter) -> {
                                    seen.add(letter.text());
                                    return Outcome.proceed(guest);
                                })
                                .irreversible());
        start(application -> application
                .store(store)
                .saga(saga)
                .subscribe(Subscription.of("letters").answer(Write.class, (write, tx) -> {
                    seen.add(write.data().name());
                    return new Letter(ada, write.data().name());
                })));
        tidings.inTransaction(tx -> tx.publish(new Named(ada, NAME)));
        await().until(() -> seen.size() == 2);
    }

    @Test
    void the_text_of_a_failure_is_stored_without_the_name() {
        start(application -> application
                .subscribe(failing(new AtomicBoolean()))
                .project(Projection.named("failing").retry(Backoff.none()).on(Named.class, (named, tx) -> {
                    throw new IllegalStateException(
                            "no room for " + named.data().name());
                })));

        tidings.inTransaction(tx -> tx.publish(new Named(ada, NAME)));
        name(NAME);

        var letter = deadLetter();
        assertThat(letter.letter().failure().detail()).isEqualTo("no room for (personal)");
        assertThat(letter.stack()).contains("no room for").doesNotContain(NAME);
        await().untilAsserted(() -> assertThat(tidings.events().projections().list().stream()
                        .flatMap(projection -> projection.parked().stream()))
                .singleElement()
                .satisfies(parked -> assertThat(parked.why()).endsWith("no room for (personal)")));
    }

    @Test
    void a_corrected_name_is_stored_under_the_key_of_the_original() {
        var isMended = new AtomicBoolean();
        start(application -> application.subscribe(failing(isMended)));
        tidings.inTransaction(tx -> tx.publish(new Named(ada, "Ada Lovelaec")));
        var letter = deadLetter();
        long id = letter.letter().id();
        var corrected = new String(letter.body(), UTF_8)
                .replaceAll("tidings:personal:[\\w-]+", NAME)
                .getBytes(UTF_8);

        assertThatThrownBy(() -> store().parts().deadLetters().replay(id, corrected))
                .as("without the master key")
                .hasMessageContainingAll("\"name\"", "Keep the encrypted text");
        tidings.deadLetters().replay(id, corrected);

        await().until(() -> seen.contains(NAME));
        assertThat(new String(deadLetter().current(), UTF_8)).doesNotContain(NAME);
        eraseElsewhere();
        assertThatThrownBy(() -> tidings.deadLetters().replay(id, corrected)).hasMessageContaining("erased");
        isMended.set(true);
        tidings.deadLetters().replay(id);
        await().until(() -> seen.contains(ERASED));
    }

    private Subscription failing(AtomicBoolean isMended) {
        return Subscription.of("rooms").retry(Backoff.none()).on(Named.class, (named, tx) -> {
            seen.add(named.data().name());
            if (!isMended.get())
                throw new IllegalStateException("no room for " + named.data().name());
        });
    }

    private DeadLetter.Content deadLetter() {
        var letters = tidings.deadLetters();
        var found = await().until(() -> letters.list(UnhandledFilter.ALL, 0, 1), list -> !list.isEmpty());
        return letters.find(found.getFirst().id()).orElseThrow();
    }
}
