package dev.tidings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.Retries;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.assembly.Assembly;
import dev.tidings.internal.assembly.Blueprint;
import dev.tidings.internal.assembly.Lifecycle;
import dev.tidings.internal.bridge.Received;
import dev.tidings.internal.change.Ownership;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.deadletter.RecordedDeadLetters;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.text.Placeholders;
import dev.tidings.internal.transaction.JoinedConnection;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spi.store.Store;
import java.net.URI;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The messaging of an application: it connects to the broker and the database, publishes messages, and runs
 * subscriptions and sagas. Thread-safe.
 *
 * <p>Make it with {@link #builder()}, then call {@link #start()}, and {@link #close()} at the end. Both may be called
 * repeatedly and in any order, and both end in bounded time. A closed instance cannot start again.
 */
public final class Tidings implements AutoCloseable {

    private final Assembly parts;
    private final Lifecycle lifecycle;

    private Tidings(Blueprint blueprint) {
        this.parts = Assembly.of(blueprint);
        this.lifecycle = parts.engines().lifecycle();
    }

    /** Returns a builder. It needs at least a source, a broker and a format. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Connects to the broker, declares the topology and starts the subscriptions. If the broker or the database does
     * not answer, the start succeeds, and Tidings connects in the background. It also continues without the parts that
     * the broker refuses, unless it {@linkplain Builder#failFast(boolean) fails fast}. If this throws an exception, the
     * instance is closed.
     *
     * <p>Subscriptions, sagas, projections and recurring messages keep the JVM alive until {@link #stopConsuming()} or
     * {@link #close()}.
     *
     * @throws dev.tidings.TopologyConflictException if an exchange or a queue already exists with other settings
     * @throws ConfigurationException if the database refuses the login, if a table is missing, outdated or not
     *     accessible, or if an unfinished saga does not fit the definitions here
     * @throws BrokerRefusalException if the broker refuses the user, an exchange or a queue, and Tidings fails fast
     */
    public void start() {
        lifecycle.start();
    }

    /**
     * Starts as {@link #start()} does, but the subscriptions, sagas, projections and recurring messages wait for that call.
     * Meanwhile the queues collect their messages, and publishing works.
     */
    public void startWithoutConsuming() {
        lifecycle.startWithoutConsuming();
    }

    /**
     * Returns a publisher that sends straight to the broker, and waits for the confirm. Within a transaction of a database,
     * such as that of a handler, its calls throw an {@link IllegalStateException}.
     */
    public Publisher publisher() {
        return parts.publisher();
    }

    /** Returns a {@link #publisher()} that also works within a transaction. A rollback does not take its messages back. */
    public Publisher immediatePublisher() {
        return parts.messaging.publisher();
    }

    /** Returns a requester, which sends a command and waits for its reply. It works from the start to the close. */
    public Requester requester() {
        return parts.engines().requests();
    }

    /**
     * Returns a publisher for a transaction that a framework begins and ends. The framework
     * {@linkplain PendingBatch#release() releases} the messages just before the commit.
     *
     * <p>The batch does not see a rollback to a savepoint. After such a rollback, the framework must call
     * {@link PendingBatch#removeAfter}. Otherwise the messages of the undone work are sent.
     *
     * @param connection gives the transaction's connection
     */
    public PendingBatch hold(Supplier<Connection> connection) {
        return parts.hold(connection);
    }

    /**
     * Joins a transaction that jOOQ, Jdbi or you opened on this connection. Each message is stored at the call, and
     * leaves within a second of the commit. Not thread-safe.
     *
     * <p>With Hibernate, flush before you publish. The flush takes the row locks that keep a subject's order.
     *
     * <p>You commit or roll back yourself: {@link Transaction#connection()} returns this connection, without
     * restrictions. A call throws an {@link IllegalStateException} if the connection is closed or in auto-commit mode.
     *
     * @throws ConfigurationException without a store
     */
    public Transaction join(Connection connection) {
        if (!parts.hasStore())
            throw new ConfigurationException(
                    "Joining a connection needs an outbox. Give the builder a store: Tidings.builder().store(…).");
        var joined = hold(new JoinedConnection(connection));
        joined.release();
        return joined;
    }

    /**
     * Runs work in a transaction, in which it can publish messages. Commits when the work returns, and rolls back when
     * it throws an exception. An unchecked exception reaches the caller unchanged.
     *
     * @throws TransactionFailedException if the work throws a checked exception
     * @throws UnconfirmedException if the commit or a message was not confirmed; it may have taken effect
     * @throws UnavailableException if the broker or the database did not answer before the commit; nothing is committed
     */
    public void inTransaction(Work work) {
        callInTransaction(tx -> {
            work.run(tx);
            return null;
        });
    }

    /** Runs work as {@link #inTransaction} does, and returns its result. */
    public <R extends @Nullable Object> R callInTransaction(Computation<R> work) {
        try {
            return parts.engines().unitOfWork().call(null, work::run);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new TransactionFailedException(e);
        }
    }

    /**
     * Takes a message that the application's own listener has received from another system. When this returns, the message
     * is committed, and the listener can ack it. It then takes effect once in this queue, like any other message, and
     * reaches no other queue. If this throws an exception, do not ack.
     *
     * <p>The call has a transaction of its own, also inside another. Messages with the same subject keep their order if
     * each call has returned before the next begins. A malformed body or an unknown type makes a dead letter later.
     *
     * @param queue of a subscription of this application that is no forwarder and no broadcast
     * @throws IllegalArgumentException if the message has no id, an invalid attribute, or exceeds the {@link Limits}
     * @throws ConfigurationException without a store, or without such a queue
     * @throws UnavailableException if the database did not answer; nothing is committed
     * @throws UnconfirmedException if the commit was not confirmed. Accepting the message again does no harm
     */
    public void accept(String queue, ForeignMessage message) {
        var given = message.identity;
        var received = new Received(
                given.source(), given.id(), given.type(), message.subject, message.time, message.headers, message.body);
        try {
            parts.acceptor().accept(queue, received);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new TransactionFailedException(e);
        }
    }

    /**
     * Returns the event store, for applications whose events are the source of truth.
     *
     * @throws ConfigurationException without a store
     */
    public EventStore events() {
        return parts.events();
    }

    /**
     * Returns the dead letters: messages that wait until a person replays or discards them.
     *
     * @throws ConfigurationException without a store
     */
    public DeadLetters deadLetters() {
        return RecordedDeadLetters.encrypting(parts.storeFor("Dead letters").deadLetters(), parts.format);
    }

    /**
     * Returns the messages that wait for their next attempt.
     *
     * @throws ConfigurationException without a store
     */
    public Retries retries() {
        return parts.storeFor("Retries").retries();
    }

    /**
     * Returns the paused subscriptions, to pause and resume them.
     *
     * @throws ConfigurationException without a store
     */
    public Pauses pauses() {
        return parts.storeFor("Pauses").pauses();
    }

    /**
     * Returns the sagas, to read their state and to cancel or resume them.
     *
     * @throws ConfigurationException without a store
     */
    public Sagas sagas() {
        return parts.storeFor("Sagas").sagas();
    }

    /** Returns the state of each subscription's circuit breaker, by queue. */
    public Map<String, CircuitBreaker.State> circuitBreakers() {
        return parts.engines().consumers().circuitBreakers();
    }

    /**
     * Returns how long the oldest message has waited, for each queue that exceeds its
     * {@linkplain Subscription#ageBudget age budget}.
     */
    public Map<String, Duration> lateMessages() {
        return parts.ageBudgets.lateMessages();
    }

    /**
     * Returns how many handlers have run for more than a minute, or continue after their
     * timeout, for each queue that has any. A projection is listed as {@code projection:<name>}. The log shows where
     * their threads are.
     */
    public Map<String, Integer> stuckHandlers() {
        return parts.watch.stuck();
    }

    /** Returns the reason for each {@link Recurring} message whose tick fails on this instance, by name. */
    public Map<String, String> failingTicks() {
        return parts.engines().recurring().failures();
    }

    /**
     * Returns all work that waits or sticks, in this instance and in its store and queues. Empty if all is well.
     *
     * <p>It asks the database and the broker at most every ten seconds, and waits at most two seconds for them. A
     * database that does not answer is a trouble itself.
     */
    public List<Trouble> troubles() {
        return parts.engines().lookout().all(Duration.ofSeconds(2));
    }

    /** Returns the state of the connection to the broker. */
    public BrokerStatus status() {
        return parts.broker.status();
    }

    /** Returns the faults that the broker reports and a person must correct. Empty if there are none. */
    public List<BrokerCondition> conditions() {
        return parts.broker.conditions();
    }

    /**
     * Stops the subscriptions, sagas, projections and recurring messages for good, and waits for running handlers up to
     * the drain timeout. Publishing works until {@link #close()}. May be called repeatedly, and before {@link #start()}.
     */
    public void stopConsuming() {
        lifecycle.stopConsuming();
    }

    /**
     * Stops the subscriptions as {@link #stopConsuming()} does, then the relay and the connection to the broker.
     *
     * <p>After the drain, this takes at most 16 s. Unpublished messages stay in the outbox.
     */
    @Override
    public void close() {
        lifecycle.close();
    }

    /** Work for {@link #inTransaction}. */
    @FunctionalInterface
    public interface Work {
        /**
         * Runs in the transaction.
         *
         * @throws Exception to roll back
         */
        void run(Transaction tx) throws Exception;
    }

    /** Work with a result, for {@link #callInTransaction}. */
    @FunctionalInterface
    public interface Computation<R extends @Nullable Object> {
        /**
         * Runs in the transaction and returns the result.
         *
         * @throws Exception to roll back
         */
        R run(Transaction tx) throws Exception;
    }

    /** A builder of {@link Tidings}. Not thread-safe. */
    public static final class Builder {

        /** The source travels as AMQP's app-id, which holds 255 bytes. */
        private static final int LONGEST_SOURCE = 255;

        private @Nullable URI source;
        private @Nullable Broker broker;
        private @Nullable MessageFormat format;
        private @Nullable StoreParts store;
        private @Nullable Transactions transactions;
        private RelaySettings relay = RelaySettings.DEFAULT;
        private Duration inboxRetention = Duration.ofDays(7);
        private @Nullable Duration retention;
        private ArchiveSettings archive = ArchiveSettings.DEFAULT;
        private boolean heals = true;
        private Limits limits = Limits.DEFAULT;
        private Environment environment = Environment.system();
        private Duration startTimeout = Duration.ofSeconds(5);
        private Duration drainTimeout = Duration.ofSeconds(20);
        private boolean failFast;
        private UnaryOperator<String> placeholders = UnaryOperator.identity();
        private final List<EventClass<?>> eventClasses = new ArrayList<>();
        private final Set<Class<?>> types = new LinkedHashSet<>();
        private final Map<String, QueueSubscription> subscriptions = new LinkedHashMap<>();
        private final List<Saga<?>> sagas = new ArrayList<>();
        private final List<Projection> projections = new ArrayList<>();
        private final List<Recurring> recurring = new ArrayList<>();
        private final List<TidingsListener> listeners = new ArrayList<>();
        private List<String> masterKeys = List.of();
        private Set<String> expectedErased = Set.of();
        private @Nullable String owner;
        private boolean allowsOtherTransport;
        private MessageTracing tracing = MessageTracing.NONE;
        private Interception interception = Interception.NONE;
        private boolean recordHistory;
        private @Nullable MessageContracts contracts;

        private Builder() {}

        /**
         * Sets the URI that identifies this application in its messages, such as {@code urn:shop:user-service}. At most
         * 255 bytes. Required.
         */
        public Builder source(String source) {
            int bytes = source.getBytes(UTF_8).length;
            if (bytes > LONGEST_SOURCE)
                throw new ConfigurationException(
                        "The source has " + bytes + " bytes; at most " + LONGEST_SOURCE + " are allowed.");
            this.source = URI.create(source);
            return this;
        }

        /** Sets the broker. Tidings starts and closes it. Required. */
        public Builder broker(Broker broker) {
            this.broker = broker;
            return this;
        }

        /** Sets the format that messages are written in, such as {@code CloudEventsJson.format()}. Required. */
        public Builder format(MessageFormat format) {
            this.format = format;
            return this;
        }

        /**
         * Sets the database for the outbox, the inbox, retries and sagas. With a store, a transaction's messages leave
         * after its commit, and each message takes effect once. Without one, they leave before the commit, and a
         * message may take effect more than once.
         */
        public Builder store(Store store) {
            this.store = store.parts();
            return this;
        }

        /**
         * Sets how handlers reach the database, for frameworks with transactions of their own. It must be the store's
         * database. Default: the store's connections, or none without a store.
         */
        public Builder transactions(Transactions transactions) {
            this.transactions = transactions;
            return this;
        }

        /**
         * Adds message types that this application publishes: records, or sealed interfaces of records. Types of
         * subscriptions, sagas and projections are known already.
         */
        public Builder types(Class<?>... types) {
            return types(List.of(types));
        }

        /**
         * Adds message types that this application publishes: records, or sealed interfaces of records. Types of
         * subscriptions, sagas and projections are known already.
         */
        public Builder types(Collection<? extends Class<?>> types) {
            this.types.addAll(types);
            return this;
        }

        /** Declares a class as an event, which the application can then publish and handle. */
        public Builder event(EventClass<?> declaration) {
            eventClasses.add(declaration);
            return this;
        }

        /**
         * Sets the function that resolves <code>${placeholders}</code> in the exchanges, routing keys and headers of
         * message types. Default: none, and a placeholder is an error.
         */
        public Builder placeholders(UnaryOperator<String> placeholders) {
            this.placeholders = placeholders;
            return this;
        }

        /** Adds a subscription. Subscriptions to the same queue are {@linkplain Subscription#and merged}. */
        public Builder subscribe(Subscription subscription) {
            subscriptions.merge(subscription.queue(), QueueSubscription.from(subscription), QueueSubscription::and);
            return this;
        }

        /** Adds a saga. Keep its older versions until their instances have ended. Needs a store. */
        public Builder saga(Saga<?> saga) {
            sagas.add(saga);
            return this;
        }

        /** Adds a message that is published at each tick of a cron expression. Needs a store. */
        public Builder recurring(Recurring recurring) {
            this.recurring.add(recurring);
            return this;
        }

        /** Adds a listener for metrics, traces or logs. */
        public Builder listener(TidingsListener listener) {
            listeners.add(listener);
            return this;
        }

        /** Adds code that runs for each publish and around each handler. The first one is the outermost. */
        public Builder interceptor(MessageInterceptor interceptor) {
            interception = interception.and(interceptor);
            return this;
        }

        /**
         * Passes an extension on from each handled message to the messages and events that it causes, also through
         * sagas and projections. {@code baggage} is W3C baggage, and has its header. Default: none; at most 16.
         *
         * <p>Other threads of a handler inherit nothing. A saga keeps the context of its start event. Baggage keeps up
         * to 64 whole members and 1,024 characters; that of Brave is not read. A stored event has 1,024 bytes for its
         * source and its context. Tidings drops baggage that does not fit, and otherwise refuses the event.
         */
        public Builder propagate(String extension) {
            interception = interception.propagating(extension, null);
            return this;
        }

        /**
         * Passes an extension on, and also reads and writes it as a header, for services without Tidings.
         *
         * <p>The header's name is case-sensitive. Its value is a text, a number, a boolean or UTF-8 bytes, with up to
         * 1,024 characters and no control characters. Any other value makes a dead letter.
         */
        public Builder propagate(String extension, String header) {
            interception = interception.propagating(extension, requireNonNull(header, "header"));
            return this;
        }

        /**
         * Records a trace for each chain of messages. Default: messages only pass on the trace context of their cause.
         */
        public Builder tracing(MessageTracing tracing) {
            this.tracing = tracing;
            return this;
        }

        /**
         * Sets whether the store keeps a history of each message for a week, for {@code tidings explain}. Default
         * false. Costs two rows for each message. Needs a store.
         */
        public Builder recordHistory(boolean recordHistory) {
            this.recordHistory = recordHistory;
            return this;
        }

        /**
         * Stores every minute which data the subscriptions accept. {@code tidings contracts can-publish} then tells
         * publishers which subscribers a change breaks. Needs a store.
         *
         * @param contracts {@code new RecordContracts()} of module {@code tidings-contracts}
         */
        public Builder announceContracts(MessageContracts contracts) {
            this.contracts = contracts;
            return this;
        }

        /** Adds a projection, which keeps a read model up to date with the events of the event store. Needs a store. */
        public Builder project(Projection projection) {
            projections.add(projection);
            return this;
        }

        /** Sets how the relay publishes the outbox. Default: {@link RelaySettings#DEFAULT}. */
        public Builder relay(RelaySettings relay) {
            this.relay = relay;
            return this;
        }

        /**
         * Sets for how long duplicates are detected. The time ends with the newest message that the slowest queue has
         * handled. An older message becomes a dead letter. Default 7 days, at least 1 day.
         */
        public Builder inboxRetention(Duration inboxRetention) {
            if (inboxRetention.compareTo(Duration.ofDays(1)) < 0)
                throw new ConfigurationException(
                        "The inbox's retention is " + inboxRetention + "; it must be at least a day.");
            this.inboxRetention = inboxRetention;
            return this;
        }

        /**
         * Sets for how long the store keeps ended sagas, answers to their commands, and append ids. Tidings refuses an
         * older start event, a command of an older saga, and an older append id, because they may be duplicates.
         * Default: no limit.
         *
         * <p>Each instance deletes at its start and every six hours, so the shortest setting of all instances applies.
         * A saga counts from its end, and an answer from the start of its saga. A longer retention does not bring
         * deleted records back. If a participant refuses the commands of an old saga, resolve the step by hand and skip
         * it. To start a saga with an old event, publish it with a new id.
         *
         * <p>Tidings reads the age from a UUIDv7 of 2021 or later. A saga whose start event has another id keeps a row
         * with its key and status, and such an append id stays. A hash in the form of a UUID can look like an old
         * UUIDv7: use {@code UUID.nameUUIDFromBytes}.
         *
         * @param retention 1 to 36,500 days; longer than any saga that sends commands here can take
         */
        public Builder retention(Duration retention) {
            if (retention.toDays() < 1 || retention.toDays() > 36_500)
                throw new ConfigurationException("The retention is " + retention + "; it must be 1 to 36,500 days.");
            this.retention = retention;
            return this;
        }

        /**
         * Keeps each sent message for this time, however much disk space that takes. Subscribers fetch from this archive
         * what the broker has lost. Default: seven days, and at most 2 GiB. Needs a store.
         *
         * <p>{@link Tidings#publisher()} archives a moment after the confirm, so a crash can leave its last messages out.
         *
         * @param retention 1 to 365 days
         * @param withoutBodies as for {@link #archiveWithoutBodies}
         */
        public Builder archive(Duration retention, String... withoutBodies) {
            this.archive = archive.keeping(retention);
            return withoutBodies.length == 0 ? this : archiveWithoutBodies(withoutBodies);
        }

        /**
         * Names types of which the archive keeps only the attributes. If the broker loses such a message, its subscribers
         * get a dead letter without a body. Needs a store.
         */
        public Builder archiveWithoutBodies(String... types) {
            this.archive = archive.withoutBodiesOf(List.of(types));
            return this;
        }

        /**
         * Lets this service neither ask for lost messages nor answer such asks, for a broker that does not allow that.
         * What the broker loses stays lost, for this service and for its subscribers.
         */
        public Builder withoutHealing() {
            this.heals = false;
            return this;
        }

        /**
         * Sets the largest size of received messages. Default: {@link Limits#DEFAULT}. Give the format the same limits.
         */
        public Builder limits(Limits limits) {
            this.limits = limits;
            return this;
        }

        /** Sets how long {@link Tidings#start()} waits for the broker. Default 5 s. */
        public Builder startTimeout(Duration startTimeout) {
            this.startTimeout = startTimeout;
            return this;
        }

        /**
         * Sets whether {@link Tidings#start()} fails if the broker refuses the user, the password, the vhost, an
         * exchange or a queue. Default false: Tidings continues without it and tries again.
         */
        public Builder failFast(boolean failFast) {
            this.failFast = failFast;
            return this;
        }

        /**
         * Sets how long {@link Tidings#close()} waits for running handlers and sagas. Default 20 s. After that,
         * handlers are interrupted.
         */
        public Builder drainTimeout(Duration drainTimeout) {
            this.drainTimeout = drainTimeout;
            return this;
        }

        /** Sets the source of time, randomness and threads, for simulations. Default: the system. */
        public Builder environment(Environment environment) {
            this.environment = environment;
            return this;
        }

        /**
         * Sets the keys that encrypt the keys of persons, for records with {@link Personal} components.
         *
         * <p>A new master key does not encrypt existing keys again. So it does not help if somebody has the old one and
         * a copy of the table.
         *
         * @param keys 32 bytes each, in Base64: {@code openssl rand -base64 32}. The first one encrypts, and all of
         *     them decrypt
         */
        public Builder masterKeys(String... keys) {
            this.masterKeys = List.of(keys);
            return this;
        }

        /**
         * Lets handlers read the {@link Personal} values of other services as erased. By default, a message becomes a dead
         * letter if its class has such a value, because only its publisher has the key.
         *
         * @param types names on the wire, such as {@code customer.registered}
         */
        public Builder expectErased(String... types) {
            this.expectedErased = Set.copyOf(List.of(types));
            return this;
        }

        /**
         * Sets the name under which this application owns its store and its queues. The start fails if they have another
         * owner. Default: the source. Set it if the roles of one service have different sources. A renamed
         * application keeps its source instead, because order and ticks follow that.
         */
        public Builder owner(String owner) {
            this.owner = owner;
            return this;
        }

        /**
         * Lets this instance start although another one uses the store with another transport. Neither may publish then,
         * because each instance sends the messages of all.
         */
        public Builder besideOtherTransport() {
            this.allowsOtherTransport = true;
            return this;
        }

        /**
         * Returns the instance, which is not started yet.
         *
         * @throws ConfigurationException if a part is missing or does not fit the others; the text says which
         */
        public Tidings build() {
            var declared = MessageTypes.declaring(eventClasses, Placeholders.requiringAll(placeholders));
            var ports = new Blueprint.Ports(
                    required("broker", broker), formatFor(declared), store, transactions, environment);
            var application = new Blueprint.Application(
                    required("source", source), declared, types, subscriptions.values(), sagas, projections, recurring);
            var observers = new Blueprint.Observers(listeners, tracing, interception, recordHistory, contracts);
            var settings = new Blueprint.Settings(
                    relay,
                    inboxRetention,
                    retention,
                    archive,
                    heals,
                    limits,
                    masterKeys,
                    expectedErased,
                    new Ownership(owner == null ? application.source().toString() : owner, allowsOtherTransport),
                    startTimeout,
                    drainTimeout,
                    failFast);
            return new Tidings(new Blueprint(ports, application, observers, settings));
        }

        private MessageFormat formatFor(MessageTypes declared) {
            var given = required("format", format);
            return eventClasses.isEmpty() ? given : given.mapping(declared);
        }

        private static <T> T required(String name, @Nullable T value) {
            if (value == null)
                throw new ConfigurationException(
                        "Tidings has no " + name + ". Give it one: Tidings.builder()." + name + "(…).");
            return requireNonNull(value);
        }
    }
}
