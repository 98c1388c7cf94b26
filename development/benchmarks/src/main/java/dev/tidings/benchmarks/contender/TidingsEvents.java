package dev.tidings.benchmarks.contender;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Tidings' event store, with a projection that only counts. */
final class TidingsEvents extends EventStoreContender implements StreamReader {

    private static final Decider<Enrolled, Integer, Enrolled> ENROLMENT =
            new Decider<>(0, (wanted, taken) -> List.of(wanted), (taken, event) -> taken + 1);

    private final Place place;
    private final String schema;
    private final HikariDataSource pool;
    private final boolean passesTransaction;
    private final Tidings appending;
    private volatile @Nullable Tidings projecting;

    TidingsEvents(Place place, String schema) {
        this(place, schema, true);
    }

    /** @param passesTransaction false to let each append commit by itself */
    TidingsEvents(Place place, String schema, boolean passesTransaction) {
        this.passesTransaction = passesTransaction;
        this.place = place;
        this.schema = schema;
        this.pool = place.pool(CONNECTIONS);
        this.appending = builder().build();
    }

    private Tidings.Builder builder() {
        return Tidings.builder()
                .source("urn:tidings:benchmarks")
                .broker(RabbitBroker.builder(place.broker()).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, Schemas.own(schema)))
                .types(Measured.class, Passed.class, Enrolled.class);
    }

    /**
     * Appends through the application with the projection if there is one, because that application then looks for
     * events at once.
     */
    @Override
    void append(String stream, List<Record> events) {
        var tidings = projecting == null ? appending : projecting;
        var id = StreamId.of("measured", stream);
        if (passesTransaction)
            tidings.inTransaction(tx -> tidings.events().append(tx, id, ExpectedVersion.any(), events));
        else tidings.events().append(id, ExpectedVersion.any(), events);
    }

    @Override
    public void readPage(String stream) {
        appending.events().read(StreamId.of("measured", stream), 0, PAGE);
    }

    /**
     * Enrols students, either each in a new course or all in the same one. The decision reads the taken seats; the
     * course is never full.
     */
    void enrol(Appending enrolling, Pace pace, Tally tally) throws Exception {
        new Appenders(enrolling, tally, (course, none) -> appending.inTransaction(tx -> enrol(tx, course))).run(pace);
    }

    private void enrol(Transaction tx, String course) {
        var student = UUID.randomUUID().toString();
        var boundary = Boundary.of(Enrolled.class, Tag.of("course", course)).or(Tag.of("student", student));
        appending
                .events()
                .handle(tx, ENROLMENT, boundary, StreamId.of("student", student), new Enrolled(course, student));
    }

    @Override
    public Consuming consume(Tally tally) {
        var projection = Projection.named("bench-" + UUID.randomUUID())
                .on(Measured.class, (event, tx) -> tally.done(event.data().sentAt()));
        var started = builder().project(projection).build();
        started.start();
        projecting = started;
        return () -> {
            projecting = null;
            started.close();
        };
    }

    @Override
    public String publishing() {
        return passesTransaction
                ? "append(tx, …) in inTransaction; any version is expected"
                : "append(stream, …), which commits in the same round trip; any version is expected";
    }

    @Override
    public String consuming() {
        return "a projection from the first event on, its place stored with each batch";
    }

    @Override
    public void close() {
        appending.close();
        pool.close();
    }
}
