package manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Transaction;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.PersonErased;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StreamAppend;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.testkit.DeciderScenario;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The guides to the event store. */
class EventStoreTest extends Frame {

    sealed interface WalletEvent {}

    @EventType("wallet.charged")
    record Charged(@Subject String wallet, long cents) implements WalletEvent {}

    @EventType("wallet.spent")
    record Spent(@Subject String wallet, long cents) implements WalletEvent {}

    record Spend(String wallet, long cents) {}

    static final Decider<Spend, Long, WalletEvent> WALLET = new Decider<>(
            0L,
            (command, balance) -> {
                if (command.cents() > balance) throw new IllegalStateException("there are only " + balance + " cents");
                return List.of(new Spent(command.wallet(), command.cents()));
            },
            (balance, event) -> switch (event) {
                case Charged(var wallet, var cents) -> balance + cents;
                case Spent(var wallet, var cents) -> balance - cents;
            });

    record Balance(long cents) {}

    static final Snapshots<Balance> BALANCES = new Snapshots<>(Balance.class, 100, 1);

    @EventType("course.enrolled")
    record Enrolled(
            @Tagged("course") String course,
            @Tagged("student") String student) {}

    record Enrol(String course, String student) {}

    record Seats(int taken, int coursesOfStudent) {}

    static Decider<Enrol, Seats, Enrolled> enrolment(Enrol wanted) {
        return new Decider<>(
                new Seats(0, 0),
                (command, seats) -> seats.taken() < 3 && seats.coursesOfStudent() < 2
                        ? List.of(new Enrolled(command.course(), command.student()))
                        : List.of(),
                (seats, event) -> new Seats(
                        seats.taken() + (event.course().equals(wanted.course()) ? 1 : 0),
                        seats.coursesOfStudent() + (event.student().equals(wanted.student()) ? 1 : 0)));
    }

    record Address(String street, String city) {}

    @EventType("customer.registered")
    record CustomerRegistered(
            @Subject String customerId,
            @Personal String name,
            @Personal @Nullable Address address,
            String language) {}

    @EventType("wallet.opened")
    record Opened(@Subject String wallet, boolean isNew) {}

    @EventType("wallet.greeted")
    record Greeted(@Subject String wallet) {}

    static final Projection FIRST = Projection.named("wallets")
            .table("wallets", "wallets_v1")
            .on(Opened.class, (event, tx) -> {
                insert(tx, "insert into wallets_v1 (wallet) values (?)", event.data());
                if (event.data().isNew()) tx.publish(new Greeted(event.data().wallet()));
            });

    static final Projection SECOND = Projection.named("wallets")
            .version(2)
            .table("wallets", "wallets_v2")
            .on(Opened.class, (event, tx) -> {
                insert(tx, "insert into wallets_v2 (wallet, length) values (?, 3)", event.data());
                if (event.data().isNew()) tx.publish(new Greeted(event.data().wallet()));
            });

    @Test
    void a_decider_spends_what_was_charged() {
        start(builder.types(Charged.class, Spent.class));
        var ada = StreamId.of("wallet", "ada");
        var zoe = StreamId.of("wallet", "zoe");
        {
            var stream = ada;
            long version =
                    tidings.events().append(stream, ExpectedVersion.noStream(), List.of(new Charged("ada", 500)));
            assertThat(version).isOne();
        }
        tidings.inTransaction(tx -> tidings.events()
                .appendAll(
                        tx,
                        List.of(
                                new StreamAppend(ada, ExpectedVersion.exactly(1), List.of(new Spent("ada", 5))),
                                new StreamAppend(zoe, ExpectedVersion.any(), List.of(new Charged("zoe", 5))))));
        var stream = StreamId.of("wallet", "ada");
        tidings.inTransaction(tx -> tidings.events().handle(tx, WALLET, stream, new Spend("ada", 300)));
        charge("zoe", 1);

        assertThat(tidings.events().read(ada, 0, 10).getLast().data()).isEqualTo(new Spent("ada", 300));
        assertThat(tidings.events().read(zoe, 0, 10)).hasSize(2);
    }

    @Test
    void a_decider_needs_no_database() {
        var wallet = DeciderScenario.of(WALLET).given(new Charged("ada", 500));

        wallet.when(new Spend("ada", 300)).then(new Spent("ada", 300)).thenState(200L);
        wallet.when(new Spend("ada", 600)).thenRefused().hasMessageContaining("only 500 cents");
    }

    @Test
    void a_student_takes_at_most_two_courses() {
        start(builder.types(Enrolled.class));

        assertThat(List.of("art", "law", "maths"))
                .map(course -> enrol(course, "ada").size())
                .containsExactly(1, 1, 0);
    }

    @Test
    void a_reader_waits_for_a_projection() throws InterruptedException {
        start(builder.project(Projection.named("seen").on(Charged.class, (event, tx) -> seen.add(event.data()))));

        var stream = StreamId.of("wallet", "ada");
        long version = tidings.callInTransaction(
                tx -> tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(new Charged("ada", 500))));
        boolean isThere = tidings.events().awaitApplied("seen", stream, version, Duration.ofMinutes(1));

        assertThat(isThere).isTrue();
        assertThat(seen).containsExactly(new Charged("ada", 500));
    }

    @Test
    void two_versions_of_a_projection_fill_their_tables() {
        sql("create table wallets_v1 (wallet text); create table wallets_v2 (wallet text, length int)");
        start(builder.types(Greeted.class).project(FIRST).project(SECOND));

        tidings.events().append(StreamId.of("wallet", "ada"), ExpectedVersion.any(), List.of(new Opened("ada", true)));

        expectRows("select wallet from wallets_v1 union all select wallet from wallets_v2", "ada", "ada");
    }

    @Test
    void a_projection_forgets_an_erased_person() {
        var names = new ConcurrentHashMap<String, String>();
        var customer = "c-1";
        var projection = Projection.named("customer-names")
                .on(
                        CustomerRegistered.class,
                        (event, tx) -> names.put(
                                event.data().customerId(), event.data().name()))
                .on(PersonErased.class, (event, tx) -> names.remove(event.data().person()));
        start(builder.masterKeys(Base64.getEncoder().encodeToString(new byte[32]))
                .project(projection));
        tidings.events()
                .append(
                        StreamId.of("customer", customer),
                        ExpectedVersion.any(),
                        List.of(new CustomerRegistered(customer, "Ada", null, "en")));
        await().until(() -> names.containsValue("Ada"));

        boolean erased = tidings.callInTransaction(tx -> tidings.events().erasePerson(tx, customer));

        assertThat(erased).isTrue();
        await().until(names::isEmpty);
    }

    private void charge(String wallet, long cents) {
        var stream = StreamId.of("wallet", wallet);
        tidings.inTransaction(
                tx -> tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(new Charged(wallet, cents))));
    }

    private List<Enrolled> enrol(String course, String student) {
        var wanted = new Enrol(course, student);
        var boundary = Boundary.of(Enrolled.class, Tag.of("course", course)).or(Tag.of("student", student));
        var stream = StreamId.of("enrolment", course + "/" + student);
        List<Enrolled> enrolled = tidings.callInTransaction(
                tx -> tidings.events().handle(tx, enrolment(wanted), boundary, stream, wanted));
        return enrolled;
    }

    private static void insert(Transaction tx, String statement, Opened event) throws SQLException {
        try (var insert = tx.connection().prepareStatement(statement)) {
            insert.setString(1, event.wallet());
            insert.execute();
        }
    }
}
