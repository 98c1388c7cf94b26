package dev.tidings.e2e.stored;

import dev.tidings.BinaryMode;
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
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import javax.sql.DataSource;

/**
 * The application whose messages wait on each transport. Each effect is a row in the table {@code effect}.
 *
 * @param hangsAt selects the effects before which a handler waits for ever
 */
record Yard(Predicate<String> hangsAt) {

    /** The dumps grow older than any real retention or timeout. */
    private static final Duration CENTURY = Duration.ofDays(36_500);

    @EventType(value = "wagon.shunted", subscribers = EventType.Subscribers.REQUIRED)
    record Shunted(@Subject String wagon, int step) {}

    @BinaryMode
    @EventType("wagon.loaded")
    record Loaded(@Subject String wagon, String crate) {}

    @EventType("train.planned")
    record Planned(@Subject String train) {}

    @CommandType("train.couple")
    record Couple(@Subject String train) implements Command<Coupled> {}

    @ReplyType("train.coupled")
    record Coupled(String train) {}

    /** Returns an application without queues. */
    static Tidings.Builder on(DataSource database, Broker broker) {
        return Tidings.builder()
                .source("urn:tidings:yard")
                .broker(broker)
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database).migrate())
                .startTimeout(Duration.ofMinutes(2))
                .inboxRetention(CENTURY)
                .propagate("tenant", "x-tenant")
                .types(Shunted.class, Loaded.class, Planned.class, Couple.class);
    }

    static Saga<Planned> saga() {
        return Saga.named("train", 1, Planned.class)
                .startedBy(Planned.class, Planned::train, planned -> planned)
                .step(
                        "couple",
                        Couple.class,
                        s -> new Couple(s.train()),
                        step -> step.timeout(CENTURY)
                                .onReply((s, reply) -> Outcome.proceed(s))
                                .readOnly());
    }

    Tidings.Builder handlersIn(Tidings.Builder application) {
        var shunts = Subscription.of("shunts").ordered().on(Shunted.class, (message, tx) -> {
            apply(tx, message.data().wagon() + " " + message.data().step());
        });
        // Without the inbox, only the broker knows which of these messages are settled.
        var loads = Subscription.of("loads").atLeastOnce().on(Loaded.class, (message, tx) -> {
            apply(tx, message.data().crate() + " " + message.extensions().get("tenant"));
        });
        var couplings = Subscription.of("couplings").answer(Couple.class, (message, tx) -> {
            apply(tx, message.data().train() + " coupled");
            return new Coupled(message.data().train());
        });
        return application.subscribe(shunts).subscribe(loads).subscribe(couplings);
    }

    private void apply(Transaction tx, String effect) throws SQLException, InterruptedException {
        if (hangsAt.test(effect)) new CountDownLatch(1).await();
        Depot.write(tx, effect);
    }
}
