package dev.tidings.e2e.stored;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.PublishOptions;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.stored.Depot.Audited;
import dev.tidings.e2e.stored.Depot.Moved;
import dev.tidings.e2e.stored.Depot.Placed;
import dev.tidings.e2e.stored.Ferry.Drifted;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.operations.Service;
import dev.tidings.operations.job.Jobs;
import dev.tidings.operations.job.Verb;
import dev.tidings.operations.subscription.Subscriptions;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.saga.SagaRequest;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.flywaydb.core.Flyway;

/** Fills an empty database with work that waits in each place. {@code scripts/freeze-release} runs it. */
final class DumpWriter {

    private final Sql sql;
    private final Instant began = Instant.now();

    @EventType("parcel.labelled")
    record Labelled(@Subject String parcel) {}

    private DumpWriter(Sql sql) {
        this.sql = sql;
    }

    /** @param arguments the JDBC URL, and the folder for contract files */
    public static void main(String[] arguments) throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        var writer = new DumpWriter(Sql.at(arguments[0]));
        writer.createTables();
        writer.writeEvents(Path.of(arguments[1]));
        writer.writeOperations();
        writer.writeWaits();
        writer.writeLeftover();
        writer.writeRoute();
        writer.writeMessages();
        writer.dropBinding();
    }

    private void createTables() throws Exception {
        sql.run("create table public.effect (what text not null, at bigserial)");
        Flyway.configure()
                .dataSource(sql.dataSource())
                .locations("classpath:" + Migrations.LOCATION)
                .defaultSchema("tidings")
                .table("tidings_schema_history")
                .load()
                .migrate();
    }

    private void writeEvents(Path contracts) {
        ContractFolder.at(contracts)
                .accept(CloudEventsJson.format(), Wallets.Charged.class, Moved.class, Depot.Charge.class);
        var broker = InMemoryBroker.create();
        try (var tidings = Wallets.in(application(broker))
                .project(Wallets.statements(true))
                .build()) {
            tidings.start();
            for (var wallet : List.of("ada", "ada", "ada", "parked", "parked", "erased"))
                Wallets.charge(tidings, wallet);
            awaitRows(4, "public.effect");
            awaitRows(1, "tidings.event_parked");
            tidings.inTransaction(tx -> tidings.events().erasePerson(tx, "erased"));
        }
        try (var tidings = Wallets.in(application(broker)).build()) {
            tidings.start();
            Wallets.charge(tidings, "unprojected");
        }
    }

    private void writeOperations() throws Exception {
        try (var tidings = Scales.in(application(InMemoryBroker.create()), true).build()) {
            tidings.start();
            for (var parcel : List.of("heavy", "light")) Scales.weigh(tidings, parcel);
            awaitRows(2, "tidings.unhandled where state = 'DEAD'");
            awaitRows(1, "tidings.recurrence");
        }
        var service = new Service("depot", sql.dataSource(), "tidings");
        new Subscriptions(service).pause(Scales.QUEUE, "operator", "a repair");
        new Subscriptions(service).resume(Scales.QUEUE, "operator", "repaired");
        var jobs = new Jobs(service);
        jobs.count(Scales.JOB, Verb.REPLAY, UnhandledFilter.ALL.queue(Scales.QUEUE), "operator");
        jobs.start(Scales.JOB, "operator", "the scales work again", ReplayPace.DEFAULT);
        // An instance deletes its note at a stop. This one stands for a killed instance.
        var trouble = new Trouble("tick-fails", "count", 1, null, "not now");
        PostgresStore.of(sql.dataSource()).parts().troubles().note("killed", List.of(trouble), Depot.SOON);
    }

    private void writeWaits() {
        try (var tidings =
                application(InMemoryBroker.create()).saga(Customs.saga()).build()) {
            tidings.start();
            tidings.inTransaction(Customs::begin);
            awaitRows(6, "tidings.saga_event");
            awaitRows(2, "tidings.saga_wait where is_open and step = 'inspection'");
            awaitRows(1, "tidings.saga_wait where is_open and step = 'duty'");
            awaitRows(1, "tidings.saga_wait where is_open and step = 'opening'");
            awaitRows(0, "tidings.outbox");
        }
    }

    /** Leaves a dead letter of a subscription that the application no longer has. */
    private void writeLeftover() {
        var labels = Subscription.of("labels").retry(Backoff.none()).on(Labelled.class, (message, tx) -> {
            throw new IllegalStateException("never");
        });
        try (var tidings =
                application(InMemoryBroker.create()).subscribe(labels).build()) {
            tidings.start();
            tidings.inTransaction(tx -> tx.publish(new Labelled("dropped")));
            awaitRows(1, "tidings.unhandled where queue = 'labels' and state = 'DEAD'");
            awaitRows(0, "tidings.outbox");
        }
    }

    /** As {@code queues unbind --discard} does, if it is interrupted. The next instance discards the dead letter. */
    private void dropBinding() throws Exception {
        sql.run("""
            select tidings.service_unbind(queue, type, exchange, routing_key, 'no labels')
              from tidings.service_binding where queue = 'labels'""");
        awaitRows(1, "tidings.service_dropped");
    }

    /** Lets an event reach the queue of another service, which the next broker lacks. */
    private void writeRoute() {
        var broker = InMemoryBroker.create();
        try (var subscriber = Tidings.builder()
                        .source("urn:tidings:coastguard")
                        .broker(broker.connect())
                        .format(CloudEventsJson.format())
                        .subscribe(Subscription.of("coastguard").on(Drifted.class, (message, tx) -> {}))
                        .build();
                var tidings = application(broker).types(Drifted.class).build()) {
            subscriber.start();
            tidings.start();
            tidings.inTransaction(tx -> tx.publish(new Drifted("reached", 1)));

            awaitRows(0, "tidings.outbox");
        }
    }

    private void writeMessages() throws Exception {
        var broker = InMemoryBroker.create();
        try (var tidings = new Ferry(sql, Ferry.Handlers.FAIL)
                .in(application(broker))
                .saga(Ferry.saga())
                .announceContracts(new RecordContracts())
                .types(Scales.Weighed.class)
                .propagate("tenant", "x-tenant")
                .build()) {
            tidings.start();
            failMessages(tidings);
            runSagas(tidings);
            failOnTheFerry(tidings);
            awaitRows(2, "tidings.outbox");
            broker.stop();
            Scales.weigh(tidings, "unsent");
            Ferry.accept(tidings, "accepted-outbox");
            tidings.inTransaction(tx -> {
                Ferry.publish(tx, "outbox");
                tx.schedule(Instant.now().plus(Depot.SOON), new Ferry.Stowed("coded-scheduled", 1));
            });
            publishWithIds(tidings); // duplicates, which only the keys in the inbox reveal
            tidings.inTransaction(tx -> {
                tx.publishAll(List.of(new Moved("waiting", 1), new Moved("waiting", 2)));
                tx.schedule(Instant.now().plus(Depot.SOON), new Moved("scheduled", 1));
                tx.schedule(
                        Instant.parse("2200-01-01T00:00:00Z"),
                        new Moved("far", 1),
                        PublishOptions.none().id("far"));
            });
        }
        cancel("unwanted");
    }

    private void failMessages(Tidings tidings) {
        publishWithIds(tidings);
        tidings.inTransaction(tx -> {
            tx.publishAll(List.of(new Audited("held", 1), new Audited("held", 2)));
            for (var parcel : List.of("retry", "dead"))
                tx.publishAll(List.of(new Moved(parcel, 1), new Moved(parcel, 2)));
            tx.publish(new Moved("discarded", 1));
        });
        awaitRows(2, "tidings.outbox where held_until is not null");
        awaitRows(5, "tidings.unhandled where queue = 'moves'");
        awaitRows(3, "public.effect where what like 'handled %'");
    }

    private void runSagas(Tidings tidings) throws Exception {
        for (var order : List.of(
                "completed", "compensated", "compensating", "stuck", "running", "overdue", "cancelled", "unwanted"))
            tidings.inTransaction(tx -> tx.publish(new Placed(order)));
        awaitRows(5, "tidings.unhandled where queue = 'commands'");
        tidings.deadLetters().discard(UnhandledFilter.ALL.queue("commands"), "only the timeout continues the saga");
        tidings.deadLetters().discard(UnhandledFilter.ALL.subject("discarded"), "not needed");
        cancel("cancelled");
        awaitRows(6, "tidings.saga where status = upper(key)");
        awaitRows(4, "tidings.saga where name = 'order' and progress::text like '%REPLY%'");
    }

    private void failOnTheFerry(Tidings tidings) {
        for (var place : List.of("dead", "retry")) {
            tidings.inTransaction(tx -> Ferry.publish(tx, place));
            Ferry.accept(tidings, "accepted-" + place);
        }
        tidings.inTransaction(tx -> {
            for (int step = 1; step <= 2; step++) tx.publish(new Drifted("unrouted", step), Ferry.OF_ACME);
            tx.publish(new Ferry.Booked("crossing"), Ferry.OF_ACME);
        });
        awaitRows(8, "tidings.unhandled where queue = '" + Ferry.HOLD + "'");
        awaitRows(4, "tidings.unhandled where queue = '" + Ferry.FORWARDER + "'");
        awaitRows(3, "tidings.archive where type = 'buoy.moved'");
        awaitRows(1, "tidings.saga_wait where is_open and step = 'boarding'");
    }

    /** One for each kind of the inbox's partitions. */
    private void publishWithIds(Tidings tidings) {
        var times = List.of(began, Instant.EPOCH, Instant.parse("2020-01-01T00:00:00Z"));
        tidings.inTransaction(tx -> {
            for (int step = 1; step <= times.size(); step++)
                tx.publish(
                        new Moved("handled", step),
                        PublishOptions.none().id("handled-" + step).time(times.get(step - 1)));
        });
    }

    private void cancel(String order) throws Exception {
        var sagas = PostgresStore.of(sql.dataSource()).parts().sagas();
        sagas.request(requireNonNull(sagas.find("order", order)).id(), SagaRequest.CANCEL, "by the customer");
    }

    private Tidings.Builder application(InMemoryBroker broker) {
        return new Depot(true).on(sql.dataSource(), broker.connect()).archive(Duration.ofDays(365));
    }

    private void awaitRows(long rows, String from) {
        await(from).until(() -> sql.count(from), count -> count == rows);
    }
}
