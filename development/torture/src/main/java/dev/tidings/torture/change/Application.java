package dev.tidings.torture.change;

import dev.tidings.Backoff;
import dev.tidings.EventClass;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.internal.subscription.QueueIdentity;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Broker;
import dev.tidings.torture.bank.WorkerSettings;
import dev.tidings.torture.bug.HiddenRecord;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/** The code of a version. Each handler and each step of the saga records the number of its event. */
final class Application {

    private static final int FAILS_EVERY = 11;
    private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(500))
            .max(Duration.ofSeconds(2))
            .attempts(100);

    /** Each version has the names of its queues as literals in one class. */
    private static final QueueIdentity.Origin HANDLERS =
            new QueueIdentity.Origin("Handlers.class", (path, queue) -> false);

    private final String service;
    private final Version version;
    private final Set<Integer> failed = ConcurrentHashMap.newKeySet();

    /** The saga's state: the number of its last event. */
    public record Last(int number) {}

    Application(String service, Version version) {
        this.service = service;
        this.version = version;
    }

    /** Returns a builder that knows the events of a service. */
    static Tidings.Builder builder(String service, Broker broker) {
        var builder = Tidings.builder().broker(broker).format(CloudEventsJson.format());
        for (int type = 0; type < Event.TYPES.size(); type++)
            builder.event(EventClass.of(Event.TYPES.get(type), "load.type" + type)
                    .exchange(service + ".topic" + Event.topicOf(type))
                    .subject(event -> Event.accountOf(event.number())));
        return builder.startTimeout(Duration.ofMinutes(1));
    }

    Tidings start(Broker broker, DataSource database) {
        var builder = builder(service, broker);
        var store = PostgresStore.of(database, service);
        builder.source("urn:tidings:torture:" + service)
                .store(WorkerSettings.hasBug() ? new HiddenRecord(store) : store);
        for (var queue : version.queues()) builder.subscribe(subscription(queue, true));
        if (version.mailer() != null) builder.subscribe(subscription(version.mailer(), false));
        for (int number = 1; number <= version.saga(); number++) builder.saga(saga(number));
        var tidings = builder.build();
        try {
            tidings.start();
            return tidings;
        } catch (RuntimeException e) {
            tidings.close();
            throw e;
        }
    }

    private Subscription subscription(Version.Queue queue, boolean books) {
        Subscription subscription = QueueSubscription.of(queue.name())
                .namedIn(HANDLERS)
                .concurrency(2)
                .retry(BACKOFF);
        if (queue.ordered()) subscription = subscription.ordered();
        if (queue.batched()) subscription = subscription.batched(8);
        // Without the record, formerly would fail the start.
        if (!WorkerSettings.hasBug()) for (var former : queue.formerly()) subscription = subscription.formerly(former);
        for (int type : queue.types())
            subscription = subscription.on(Event.TYPES.get(type), (message, tx) -> {
                int number = message.data().number();
                if (books) book(number, queue.name(), tx);
                if (!books || !version.mailsApart(type)) insert("mail", number, queue.name(), tx);
                if (number % FAILS_EVERY == 0 && failed.add(number)) throw new IllegalStateException("stumbled");
            });
        return subscription;
    }

    /** Each version has its own keys, so no other one can match its events. */
    private Saga<Last> saga(int number) {
        var name = "saga " + number;
        return Saga.named(service, number, Last.class)
                .startedBy(Event.Opened.class, Event.Opened::number, event -> new Last(event.number()))
                .local("open", (last, tx) -> book(last.number(), name, tx))
                .waitFor(
                        "end",
                        last -> number + "/" + last.number(),
                        wait -> wait.on(
                                        Event.Closed.class,
                                        event -> number + "/" + event.opened(),
                                        (last, event) -> Outcome.proceed(new Last(event.number())))
                                .withoutTimeout())
                .local("close", (last, tx) -> book(last.number(), name, tx));
    }

    private Last book(int number, String handler, Transaction tx) throws SQLException {
        insert("effect", number, handler, tx);
        return new Last(number);
    }

    private void insert(String table, int number, String handler, Transaction tx) throws SQLException {
        try (var insert = tx.connection()
                .prepareStatement("insert into " + service + "." + table + " (number, handler) values (?, ?)")) {
            insert.setInt(1, number);
            insert.setString(2, handler);
            insert.execute();
        }
    }
}
