package dev.tidings.operations.services;

import dev.tidings.TidingsException;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.access.QueueSession;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.doctor.BrokerInspection;
import dev.tidings.operations.doctor.KafkaInspection;
import dev.tidings.operations.doctor.PostgresInspection;
import dev.tidings.operations.doctor.PostgresInspection.Place;
import dev.tidings.operations.doctor.RabbitInspection;
import dev.tidings.operations.queue.QueueAccess;
import dev.tidings.operations.services.Answers.Answer;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * All schemas with the tables of Tidings in several databases. New schemas appear within five seconds. Thread-safe.
 *
 * <p>A service has the name of its schema. If several databases have that schema, the name is {@code database.schema}
 * for each of them, so that an old link never leads to another database. Each database gets two connections.
 *
 * <p>If no broker is named, it finds queues in the same databases.
 */
public final class Services implements AutoCloseable {

    private final List<Database> databases;
    private final @Nullable BrokerAccess broker;
    private final @Nullable KafkaAccess kafka;
    private final @Nullable Place queues;
    private final boolean findsQueues;
    private final Duration patience;

    private Services(Builder builder) {
        this.databases = List.copyOf(builder.databases);
        this.broker = builder.broker;
        this.kafka = builder.kafka;
        this.queues = builder.queues;
        this.findsQueues = builder.findsQueues && broker == null && kafka == null && queues == null;
        this.patience = builder.patience;
    }

    /** Returns a builder whose statements, and waits for a connection, end after ten seconds. */
    public static Builder builder() {
        return builder(Duration.ofSeconds(10));
    }

    /** @param patience the timeout of a statement, and of the wait for a connection */
    public static Builder builder(Duration patience) {
        return new Builder(patience);
    }

    /** A question to one service. It runs in a thread of its own. */
    public interface Question<T> {
        T to(Service service) throws SQLException;
    }

    public List<Database> databases() {
        return databases;
    }

    /** Returns a new inspection, which the caller closes. */
    public BrokerInspection inspectBroker() {
        if (broker != null) return RabbitInspection.of(broker);
        var chosen = databases.stream().flatMap(each -> each.chosen().stream()).toList();
        if (kafka != null)
            return KafkaInspection.of(
                    kafka.with(
                            () -> all().answers().stream().map(Answer::service).toList()),
                    chosen.isEmpty());
        return new PostgresInspection(this::places, chosen);
    }

    /** Connects to the broker of a service, as a {@link QueueAccess}. */
    public QueueSession openQueues(Service service) throws SQLException, UnreachableException {
        if (broker != null) return QueueAccess.rabbit(broker);
        if (kafka != null) return kafka.with(() -> List.of(service)).queues();
        if (queues != null) return QueueAccess.postgres(queues.source(), queues.schemas());
        if (!findsQueues) throw QueueAccess.noBroker("the console has no access to it, so use the command line");
        return QueueAccess.postgres(service.database(), List.of());
    }

    private List<Place> places() {
        if (queues != null) return List.of(queues);
        return databases.stream().flatMap(each -> each.queues().stream()).toList();
    }

    /** Looks for queues in a database, unless a broker is named. Returns whether it has found some. */
    public boolean findQueues(Database database) throws SQLException {
        return findsQueues && database.lookForQueues();
    }

    /** Returns the usable services, and the reasons of the others. */
    public Answers<Service> all() {
        return ask(service -> service);
    }

    /** Does the same as {@link #all()} for one database, in the caller's thread. */
    public Answers<Service> in(Database database) {
        var outage = database.look(false);
        return outage == null
                ? askEach(database, service -> service, () -> false)
                : new Answers<>(List.of(), List.of(outage));
    }

    /** Returns the names of the services at the last look, also of those that are down. It asks no database. */
    public List<String> names() {
        return databases.stream()
                .flatMap(database -> database.known().stream().map(schema -> nameOf(database, schema.name())))
                .toList();
    }

    /**
     * Maps each of {@link #names()} to the name that people read: that of its application, if the service has recorded
     * one. Services of equal applications get their own names in brackets. It asks no database.
     */
    public Map<String, String> shownNames() {
        var shown = new HashMap<String, String>();
        for (var database : databases)
            for (var schema : database.known()) {
                var name = nameOf(database, schema.name());
                shown.put(name, Objects.requireNonNullElse(schema.application(), name));
            }
        var wanted = List.copyOf(shown.values());
        shown.replaceAll(
                (name, application) -> application.equals(name) || Collections.frequency(wanted, application) == 1
                        ? application
                        : application + " (" + name + ")");
        return shown;
    }

    /**
     * Asks each service: the databases at the same time, the services of one database in turn. A failure of a
     * database becomes an outage in the result. Any other exception of the question is thrown.
     */
    public <T> Answers<T> ask(Question<T> question) {
        var looked = look(false);
        var answers = new ArrayList<Answer<T>>();
        var outages = new ArrayList<>(looked.outages());
        var round = Round.of(looked.sound(), deadline(), (database, isOver) -> askEach(database, question, isOver));
        for (var each : round.results()) {
            answers.addAll(each.answers());
            outages.addAll(each.outages());
        }
        outages.addAll(round.late());
        return new Answers<>(
                answers,
                outages,
                looked.sound().stream()
                        .flatMap(each -> each.unreadable().stream())
                        .toList());
    }

    /** Asks one of these services, and reports a failure as {@link #ask(Question)} does. */
    public <T> Answers<T> ask(Service service, Question<T> question) {
        SQLException failure;
        try {
            return new Answers<>(List.of(new Answer<>(service, question.to(service))), List.of());
        } catch (SQLException e) {
            failure = e;
        } catch (TidingsException e) {
            failure = Database.cause(e);
        }
        return new Answers<>(List.of(), List.of(outage("service " + service.name(), failure)));
    }

    /** Returns the reason and the remedy of a failure. */
    public Outage outage(String about, SQLException failure) {
        return new Outage(about, withoutSecrets(DatabaseReason.of(failure)), DatabaseReason.remedy(failure));
    }

    /**
     * Returns one service; empty if no database has it.
     *
     * @throws OutageException if its tables cannot be used, or a database that may have it is down
     */
    public Optional<Service> named(String name) {
        var known = find(name, false);
        if (known.isPresent()) return known;
        var outages = look(true).outages();
        var found = find(name, true);
        if (found.isEmpty() && !outages.isEmpty()) throw new OutageException(outages.getFirst());
        return found;
    }

    /** Returns the usable services of one database at the last look, or at a new one. No other database delays it. */
    public List<Service> in(Database database, boolean looksAgain) {
        if (looksAgain) database.look(false);
        return database.known().stream()
                .filter(schema -> schema.flaw() == null)
                .map(schema -> service(database, schema))
                .toList();
    }

    /** Looks for new schemas now. */
    public void refresh() {
        look(true);
    }

    /** Returns the text without the passwords of the databases. */
    public String withoutSecrets(String text) {
        var hidden = text;
        for (var database : databases) hidden = database.withoutSecrets(hidden);
        return hidden;
    }

    /** Closes the connections that it has opened itself. */
    @Override
    public void close() {
        databases.forEach(Database::close);
        if (queues != null && queues.source() instanceof TwoConnections own) own.close();
    }

    private record Looked(List<Database> sound, List<Outage> outages) {}

    private Looked look(boolean evenIfRecent) {
        var round = Round.of(databases, deadline(), (database, isOver) -> {
            var outage = database.look(evenIfRecent);
            return outage == null ? new Looked(List.of(database), List.of()) : new Looked(List.of(), List.of(outage));
        });
        var sound = new ArrayList<Database>();
        var outages = new ArrayList<>(round.late());
        for (var each : round.results()) {
            sound.addAll(each.sound());
            outages.addAll(each.outages());
        }
        return new Looked(sound, outages);
    }

    private <T> Answers<T> askEach(Database database, Question<T> question, BooleanSupplier isOver) {
        var answers = new ArrayList<Answer<T>>();
        var outages = new ArrayList<Outage>();
        for (var schema : database.known()) {
            if (isOver.getAsBoolean()) break;
            SQLException failure;
            try {
                var service = service(database, schema);
                answers.add(new Answer<>(service, question.to(service)));
                continue;
            } catch (OutageException e) {
                outages.add(e.outage());
                continue;
            } catch (SQLException e) {
                failure = e;
            } catch (TidingsException e) {
                failure = Database.cause(e);
            }
            boolean isLost = database.isLost(failure);
            outages.add(
                    database.outage(isLost ? database.about() : "service " + nameOf(database, schema.name()), failure));
            if (isLost) break;
        }
        return new Answers<>(answers, outages);
    }

    private Optional<Service> find(String name, boolean alsoFlawed) {
        for (var database : databases)
            for (var schema : database.known()) {
                boolean matches = name.equals(nameOf(database, schema.name()))
                        || name.equals(database.name() + "." + schema.name());
                if (matches && (alsoFlawed || schema.flaw() == null)) return Optional.of(service(database, schema));
            }
        return Optional.empty();
    }

    private Service service(Database database, Database.Schema schema) {
        var name = nameOf(database, schema.name());
        var flaw = schema.flaw();
        if (flaw != null) throw new OutageException(new Outage("service " + name, flaw.reason(), flaw.remedy()));
        return new Service(name, database.source(), schema.name());
    }

    private String nameOf(Database database, String schema) {
        long sharing = databases.stream()
                .filter(each ->
                        each.known().stream().anyMatch(other -> other.name().equals(schema)))
                .count();
        return sharing > 1 ? database.name() + "." + schema : schema;
    }

    /** Leaves time for one statement to time out, so that its own reason is shown. */
    private Duration deadline() {
        return patience.multipliedBy(2);
    }

    /** Collects the databases. It does not connect, so a database may be down at the start. */
    public static final class Builder {

        private final Duration patience;
        private final List<Database> databases = new ArrayList<>();
        private @Nullable BrokerAccess broker;
        private @Nullable KafkaAccess kafka;
        private @Nullable Place queues;
        private boolean findsQueues = true;

        private Builder(Duration patience) {
            this.patience = patience;
        }

        /**
         * Adds a database by its JDBC URL.
         *
         * @param schemas the schemas to show; none for all
         * @throws UnreachableException if the URL cannot be read
         */
        public Builder database(String url, @Nullable String user, @Nullable String password, String... schemas)
                throws UnreachableException {
            var variables = new HashMap<>(Map.of(EnvironmentVariables.DATABASE_URL, url));
            if (user != null) variables.put("TIDINGS_DATABASE_USER", user);
            if (password != null) variables.put("TIDINGS_DATABASE_PASSWORD", password);
            var environment = new EnvironmentVariables(variables);
            var first = DatabaseAccess.of(environment);
            var source = connections(first, DatabaseAccess.of(environment));
            var name = first.address().substring(first.address().indexOf('/') + 1);
            return add(name, source, List.of(schemas), environment::withoutSecrets);
        }

        /**
         * Adds a database by the pool of an application. It takes at most two connections, and leaves no setting on
         * them.
         *
         * @param schemas the schemas to show; none for all
         */
        public Builder database(String name, DataSource pool, String... schemas) {
            return add(
                    name,
                    new TwoConnections(pool, pool, patience, () -> {}),
                    List.of(schemas),
                    new EnvironmentVariables(Map.of())::withoutSecrets);
        }

        /** @throws UnreachableException if the URI cannot be read */
        public Builder broker(String uri) throws UnreachableException {
            return broker(BrokerAccess.of(uri));
        }

        public Builder broker(BrokerAccess access) {
            this.broker = access;
            return this;
        }

        /** Names a Kafka cluster without TLS and SASL, whose services use the default prefix. */
        public Builder kafka(String servers) throws UnreachableException {
            return kafka(KafkaAccess.of(new EnvironmentVariables(Map.of(EnvironmentVariables.KAFKA_SERVERS, servers))));
        }

        public Builder kafka(KafkaAccess access) {
            this.kafka = access;
            return this;
        }

        /** Names a separate database with the queues, as {@link EnvironmentVariables#ofQueues()} returns it. */
        public Builder queues(EnvironmentVariables shared) throws UnreachableException {
            try {
                var first = DatabaseAccess.of(shared);
                this.queues = new Place(
                        first.address(), connections(first, DatabaseAccess.of(shared)), List.of(), shared::aboutQueues);
                return this;
            } catch (UnreachableException e) {
                throw e.reworded(shared::aboutQueues);
            }
        }

        /** Names the queues by the pool of an application. It takes one connection while it reads them. */
        public Builder queues(DataSource pool, String schema) {
            this.queues = new Place(
                    "schema " + schema,
                    new TwoConnections(pool, pool, patience, () -> {}),
                    List.of(schema),
                    new EnvironmentVariables(Map.of())::withoutSecrets);
            return this;
        }

        /** Leaves queues in the databases out, because the services may use another broker. */
        public Builder withoutBroker() {
            this.findsQueues = false;
            return this;
        }

        public Services build() {
            return new Services(this);
        }

        private TwoConnections connections(DatabaseAccess first, DatabaseAccess second) {
            var silence = Loan.silence(patience);
            return new TwoConnections(first.answeringWithin(silence), second.answeringWithin(silence), patience, () -> {
                first.close();
                second.close();
            });
        }

        private Builder add(String wanted, TwoConnections source, List<String> schemas, UnaryOperator<String> masking) {
            for (var schema : schemas) StoreInspection.of(source, schema); // refuses an invalid name
            var safe = wanted.isEmpty() ? "database" : wanted.replaceAll("[^A-Za-z0-9_-]", "_");
            var taken = databases.stream().map(Database::name).toList();
            var name = safe;
            for (int i = 2; taken.contains(name); i++) name = safe + "-" + i;
            databases.add(new Database(name, source, schemas, masking));
            return this;
        }
    }
}
