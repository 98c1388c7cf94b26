package dev.tidings.e2e.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.tidings.Codec;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.ForeignMessage;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;

/** Each kind of work that has stable ids, with fixed causes. {@code scripts/freeze-release} runs it. */
final class StableWork {

    static final String FILE = "stable-ids.txt";

    private static final Duration CENTURY = Duration.ofDays(36_500);

    /** The effects of one order. The saga of a refused order has three more, and an accepted message has one. */
    private static final int EFFECTS = 14;

    @EventType("mint.ordered")
    record Ordered(@Subject String order) {}

    @EventType("mint.booked")
    record Booked(@Subject String order) {}

    @EventType("mint.noted")
    record Noted(@Subject String order, String by) {}

    /** Has a codec. */
    record Engraved(String order) {}

    @EventType("mint.paid")
    record Paid(@Subject String order) {}

    @CommandType("mint.strike")
    record Strike(@Subject String order, String step) implements Command<Struck> {}

    @ReplyType("mint.struck")
    record Struck() {}

    private final Sql sql;

    StableWork(Sql sql) {
        this.sql = sql;
    }

    /** @param arguments the JDBC URL of an empty database, and the release's commit */
    public static void main(String[] arguments) throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        Files.write(Dumps.file(arguments[1], FILE), new StableWork(Sql.at(arguments[0])).run());
    }

    /** Returns a line for each id: the order, the work, and the id. */
    List<String> run() throws SQLException {
        sql.run("create table public.effect (what text not null, at bigserial)");
        try (var before = application(Subscription.of("first-name")).build()) {
            before.start();
        }
        var running = new AtomicReference<Tidings>();
        try (var tidings = workIn(application(Subscription.of("second-name").formerly("first-name")), running)
                .build()) {
            running.set(tidings);
            tidings.start();
            tidings.inTransaction(tx -> {
                tx.publish(new Ordered("timed"), PublishOptions.none().id("01900000-0000-7abc-8000-000000000001"));
                tx.publish(new Ordered("refused"), PublishOptions.none().id("order-7"));
            });
            var json = ForeignMessage.of("urn:bank", "order-8", "mint.paid", "{\"order\":\"accepted\"}");
            var bytes = ForeignMessage.of("urn:bank", "order-9", "mint.engraved", "coded".getBytes(UTF_8));
            for (var each : List.of(json, bytes)) tidings.accept("from-outside", each.time(Message.UNKNOWN_TIME));
            await().until(() -> sql.count("public.effect") >= 2 * EFFECTS + 3 + 2);
        }
        return sql.texts("""
            select what collate "C" from public.effect union all select key || ' saga ' || id from tidings.saga order by 1""");
    }

    private Tidings.Builder application(Subscription renamed) {
        return Tidings.builder()
                .source("urn:tidings:mint")
                .broker(PostgresBroker.of(sql.dataSource()))
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(sql.dataSource()).migrate())
                .inboxRetention(CENTURY)
                .archive(Duration.ofDays(365))
                .subscribe(renamed.on(Ordered.class, noting("renamed-queue")));
    }

    private static Tidings.Builder workIn(Tidings.Builder application, AtomicReference<Tidings> running) {
        var handler = Subscription.of("handler").on(Ordered.class, (message, tx) -> {
            var order = message.data().order();
            tx.publishAll(List.of(new Noted(order, "handler"), new Noted(order, "handler-again")));
            tx.schedule(Duration.ofMillis(1), new Noted(order, "schedule"));
            running.get()
                    .events()
                    .append(tx, StreamId.of("order", order), ExpectedVersion.any(), List.of(new Booked(order)));
        });
        var projection = Projection.named("ledger").on(Booked.class, (event, tx) -> {
            Depot.write(tx, event.data().order() + " append " + event.message().id());
            tx.publish(new Noted(event.data().order(), "projection"));
        });
        var witness = Subscription.of("witness").on(Noted.class, (message, tx) -> {
            Depot.write(tx, message.data().order() + " " + message.data().by() + " " + message.id());
        });
        var fromOutside = Subscription.of("from-outside")
                .on(
                        Paid.class,
                        (message, tx) -> tx.publish(new Noted(message.data().order(), "handler")))
                .on(
                        Engraved.class,
                        (message, tx) -> tx.publish(new Noted(message.data().order(), "handler")));
        return application
                .event(EventClass.of(Engraved.class, "mint.engraved")
                        .codec(Codec.of(
                                (Engraved event) -> event.order().getBytes(UTF_8),
                                bytes -> new Engraved(new String(bytes, UTF_8)))))
                .subscribe(fromOutside)
                .subscribe(handler)
                .subscribe(Subscription.of("batches").batched(8).on(Ordered.class, noting("batch")))
                .subscribe(participant())
                .subscribe(witness)
                .project(projection)
                .saga(saga());
    }

    private static MessageHandler<Ordered> noting(String by) {
        return (message, tx) -> tx.publish(new Noted(message.data().order(), by));
    }

    private static Subscription participant() {
        return Subscription.of("press")
                .answerWithIntent(
                        Strike.class,
                        (message, tx) -> {
                            if (!message.data().step().equals("melt")) note(tx, message.data(), "intent-");
                        },
                        (message, tx) -> {
                            var strike = message.data();
                            if (!strike.step().equals("test"))
                                Depot.write(tx, strike.order() + " command-" + strike.step() + " " + message.id());
                            note(tx, strike, "participant-");
                            return new Struck();
                        });
    }

    private static void note(Transaction tx, Strike strike, String work) {
        tx.publish(new Noted(strike.order(), work + strike.step()));
    }

    private static Saga<Ordered> saga() {
        return Saga.named("coin", 1, Ordered.class)
                .startedBy(Ordered.class, Ordered::order, ordered -> ordered)
                .local(
                        "weigh",
                        (s, tx) -> {
                            tx.publish(new Noted(s.order(), "local-step"));
                            return s;
                        },
                        (s, tx) -> {
                            tx.publish(new Noted(s.order(), "local-undo"));
                            return s;
                        })
                .step(
                        "strike",
                        Strike.class,
                        s -> new Strike(s.order(), "strike"),
                        step -> step.timeout(CENTURY).compensation(Strike.class, s -> new Strike(s.order(), "melt")))
                .step(
                        "test",
                        Strike.class,
                        s -> new Strike(s.order(), "test"),
                        step -> step.timeout(CENTURY)
                                .onReply((s, reply) ->
                                        s.order().equals("refused") ? Outcome.fail(s, "too light") : Outcome.proceed(s))
                                .readOnly())
                .completedBy(Noted.class, s -> new Noted(s.order(), "saga-end"))
                .compensatedBy(Noted.class, (s, reason) -> new Noted(s.order(), "saga-end"));
    }
}
