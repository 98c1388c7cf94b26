package dev.tidings.e2e.stored;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Broker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import javax.sql.DataSource;

/**
 * The application of the dumps. Each effect is a row in the table {@code effect}.
 *
 * @param isBroken true while a release writes its dump: handlers fail, and work piles up
 */
record Depot(boolean isBroken) {

    /** Longer than it takes to write a dump. So everything waits in the dump, and is due when a test opens it. */
    static final Duration SOON = Duration.ofMinutes(1);

    static final String DECLINED = "100% + 'Grüße' \\ \"declined\" - 💳\nsecond line";

    private static final Set<String> FAILING = Set.of("retry 1", "running charged", "compensating released");
    private static final Set<String> REFUSED =
            Set.of("dead 1", "discarded 1", "overdue charged", "cancelled charged", "unwanted charged");
    private static final Set<String> WITHOUT_MONEY = Set.of("compensated", "compensating", "stuck");

    @EventType("parcel.moved")
    record Moved(@Subject String parcel, int step) {}

    @EventType(value = "parcel.audited", subscribers = EventType.Subscribers.REQUIRED)
    record Audited(@Subject String parcel, int step) {}

    @EventType("order.placed")
    record Placed(@Subject String order) {}

    @CommandType("order.reserve")
    record Reserve(@Subject String order) implements Command<Verdict> {}

    @CommandType("order.release")
    record Release(@Subject String order) implements Command<Verdict> {}

    @CommandType("order.charge")
    record Charge(@Subject String order) implements Command<Verdict> {}

    @ReplyType("order.verdict")
    record Verdict(boolean done) {}

    record State(String order) {}

    Tidings.Builder on(DataSource database, Broker broker) {
        var application = Tidings.builder()
                .source("urn:tidings:depot")
                .broker(broker)
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database))
                // The dumps grow older than any real retention.
                .inboxRetention(Duration.ofDays(36_500))
                .saga(saga())
                .subscribe(participant())
                .subscribe(queue("moves")
                        .ordered()
                        .on(
                                Moved.class,
                                (message, tx) -> apply(
                                        tx,
                                        message.data().parcel() + " "
                                                + message.data().step())));
        if (isBroken) return application.types(Audited.class);
        return application.subscribe(queue("audits")
                .ordered()
                .on(
                        Audited.class,
                        (message, tx) -> apply(
                                tx,
                                message.data().parcel() + " " + message.data().step())));
    }

    private Subscription participant() {
        return queue("commands")
                .answer(Reserve.class, (message, tx) -> apply(tx, message.data().order() + " reserved"))
                .answer(
                        Charge.class,
                        (message, tx) -> WITHOUT_MONEY.contains(message.data().order())
                                ? new Verdict(false)
                                : apply(tx, message.data().order() + " charged"))
                .answer(
                        Release.class,
                        (message, tx) -> isBroken && message.data().order().equals("stuck")
                                ? new Verdict(false)
                                : apply(tx, message.data().order() + " released"));
    }

    private Saga<State> saga() {
        // On a slow machine, an overdue saga waits this long once more.
        var timeout = isBroken ? SOON : Duration.ofSeconds(40);
        var again = Backoff.fixed(Duration.ofMillis(10)).attempts(3);
        return Saga.named("order", 1, State.class)
                .startedBy(Placed.class, Placed::order, placed -> new State(placed.order()))
                .step(
                        "goods",
                        Reserve.class,
                        s -> new Reserve(s.order()),
                        step -> step.timeout(timeout)
                                .onReply(Depot::judge)
                                .compensation(
                                        Release.class,
                                        s -> new Release(s.order()),
                                        undo -> undo.timeout(timeout)
                                                .retry(again)
                                                .onReply(Depot::judge)))
                .step(
                        "money",
                        Charge.class,
                        s -> new Charge(s.order()),
                        step -> step.timeout(timeout)
                                .retry(again)
                                .onReply(Depot::judge)
                                .readOnly());
    }

    private static Outcome<State> judge(State state, Verdict verdict) {
        return verdict.done() ? Outcome.proceed(state) : Outcome.fail(state, DECLINED);
    }

    private static Subscription queue(String name) {
        return Subscription.of(name)
                .retry(Backoff.fixed(SOON).attempts(3))
                .deadLetterOn(IllegalArgumentException.class);
    }

    private Verdict apply(Transaction tx, String effect) throws SQLException {
        if (isBroken && FAILING.contains(effect)) throw new IllegalStateException("not now");
        if (isBroken && REFUSED.contains(effect)) throw new IllegalArgumentException("never");
        write(tx, effect);
        return new Verdict(true);
    }

    static void write(Transaction tx, String effect) throws SQLException {
        try (var insert = tx.connection().prepareStatement("insert into public.effect (what) values (?)")) {
            insert.setString(1, effect);
            insert.executeUpdate();
        }
    }
}
