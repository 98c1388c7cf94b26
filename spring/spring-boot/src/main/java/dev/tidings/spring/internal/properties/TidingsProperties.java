package dev.tidings.spring.internal.properties;

import dev.tidings.Subscription;
import dev.tidings.json.MemberNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/**
 * Properties of Tidings.
 *
 * @param enabled Whether to configure Tidings.
 * @param source URI that names this application as the sender in each message. Default
 *     'urn:tidings:app:${spring.application.name}'.
 * @param owner Name under which the application owns its schema and its queues. Default: the source. Set it if the roles of
 *     one service have different sources.
 * @param scanPackages Packages to search for records with @EventType, @CommandType or @ReplyType. Default: the
 *     application's packages.
 * @param events Classes that are events without an annotation. Each has a 'type' and a 'name', and optionally
 *     'exchange', 'other-exchanges', 'routing-key', 'subject', 'version', 'headers' and 'codec'.
 * @param springEvents Whether to publish each declared event that goes through Spring's ApplicationEventPublisher.
 * @param localEvents Classes of declared events that publishEvent only hands to local listeners.
 * @param logNulls Whether to accept undeclared nulls in the records of messages, and log each place once.
 * @param propagate Extensions that travel from a handled message to the messages that it causes, each with an optional
 *     header, such as 'tenant:x-tenant-id' or 'baggage'.
 * @param startTimeout Time to wait for the broker at startup. Afterwards the application starts without it.
 * @param failFast Whether startup fails if the broker refuses the login, an exchange or a queue. Otherwise Tidings
 *     starts and tries again.
 * @param handleBeforeRunners Whether handlers begin before the application's runners have ended. A runner that waits for a
 *     handler, or never returns, needs this.
 * @param drainTimeout Time to wait for handlers and sagas at shutdown. Must be less than
 *     'spring.lifecycle.timeout-per-shutdown-phase'.
 * @param dataSource Name of the DataSource bean that Tidings uses. Default: the one with @TidingsDataSource, else the
 *     only or primary one.
 * @param transactionManager Name of the PlatformTransactionManager bean for handlers. Default: the one
 *     with @TidingsTransactionManager, else the one for the DataSource.
 * @param memberNames Spelling of the names in the JSON of annotated records: 'snake-case' or 'camel-case'. Both
 *     spellings are read. Default: the names of the components.
 * @param subscriptions Settings of a subscribed queue, such as '"email.user.created.queue".concurrency',
 *     '.at-least-once' or '.batched'.
 * @param forward Events that leave for a second broker. Each entry has a 'queue', 'to' ('kafka' or 'rabbitmq'), an
 *     'exchange' and a 'pattern'.
 * @param broker The transport: RabbitMQ, PostgreSQL or Kafka.
 * @param store Outbox and inbox.
 * @param personalData Encryption of record components with @Personal.
 * @param limits Limits for received messages.
 * @param console The web console inside this application.
 */
@ConfigurationProperties("tidings")
public record TidingsProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String source,
        @Nullable String owner,
        @DefaultValue List<String> scanPackages,
        @DefaultValue List<EventProperties> events,
        @DefaultValue("false") boolean springEvents,
        @DefaultValue List<Class<?>> localEvents,
        @DefaultValue("false") boolean logNulls,
        @DefaultValue List<String> propagate,
        @DefaultValue("5s") Duration startTimeout,
        @DefaultValue("false") boolean failFast,
        @DefaultValue("false") boolean handleBeforeRunners,
        @DefaultValue("20s") Duration drainTimeout,
        @Nullable String dataSource,
        @Nullable String transactionManager,
        @Nullable MemberNames memberNames,
        @DefaultValue Map<String, String> subscriptions,
        @DefaultValue List<ForwardProperties> forward,
        @DefaultValue Broker broker,
        @DefaultValue Store store,
        @DefaultValue PersonalData personalData,
        @DefaultValue Limits limits,
        @DefaultValue Console console) {

    public TidingsProperties {
        requireNotNegative("tidings.start-timeout", startTimeout);
        requireNotNegative("tidings.drain-timeout", drainTimeout);
        // A console without Tidings has the same variable as the tool, and no transport.
        if (enabled && broker.type() != BrokerType.POSTGRES && broker.postgres().url() != null)
            throw new InvalidPropertyException(
                    "tidings.broker.postgres.url",
                    "is set, but tidings.broker.type is not postgres",
                    "Set the type to postgres. Or run tidings move-queues, and then remove the URL.");
        scanPackages = List.copyOf(scanPackages);
        propagate = List.copyOf(propagate);
        subscriptions = Map.copyOf(subscriptions);
    }

    /**
     * The transport.
     *
     * @param type Where the queues are: 'rabbitmq', 'postgres' or 'kafka'. The starter of a transport makes it the default.
     * @param postgres Settings for the type 'postgres'.
     * @param kafka Settings for the type 'kafka', beside 'spring.kafka.*'.
     * @param uri Address of RabbitMQ: 'amqp://user:password@host:5672/vhost', or 'amqps://' for TLS. Separate
     *     the nodes of a cluster with commas. Default: a RabbitConnectionDetails bean, else 'spring.rabbitmq.*'.
     * @param sslBundle Name of the SSL bundle for 'tidings.broker.uri'. Default: the JVM's certificates.
     * @param topology Whether Tidings declares exchanges, queues and bindings ('declare'), only checks them ('verify')
     *     or does neither ('off'). On Kafka, 'off' is the same as 'verify'. Queues in PostgreSQL ignore it.
     * @param existingQueues RabbitMQ queues that Tidings uses as they are, and never creates.
     * @param existingExchanges RabbitMQ exchanges that Tidings uses as they are, and never creates.
     * @param confirmTimeout Time that a publish waits for RabbitMQ's confirm.
     * @param maxInFlight Maximum number of publishes that wait for RabbitMQ's confirm. Further ones block.
     * @param priority AMQP priority of all messages. Set 0 beside Spring AMQP, so that no message overtakes its
     *     messages. Default: none.
     */
    public record Broker(
            @DefaultValue("rabbitmq") BrokerType type,
            @DefaultValue PostgresQueues postgres,
            @DefaultValue KafkaTopics kafka,
            @Nullable String uri,
            @Nullable String sslBundle,
            @DefaultValue("declare") TopologyMode topology,
            @DefaultValue List<String> existingQueues,
            @DefaultValue List<String> existingExchanges,
            @DefaultValue("5s") Duration confirmTimeout,
            @DefaultValue("256") int maxInFlight,
            @Nullable Integer priority) {

        public Broker {
            if (type == BrokerType.RABBITMQ && uri != null && !uri.isBlank() && hasAmqpClient())
                BrokerUri.required(uri);
            if (confirmTimeout.isNegative() || confirmTimeout.isZero())
                throw new InvalidPropertyException(
                        "tidings.broker.confirm-timeout", "is " + confirmTimeout, "Set it to a duration such as 5s.");
            if (maxInFlight < 1)
                throw new InvalidPropertyException(
                        "tidings.broker.max-in-flight", "is " + maxInFlight, "Set it to 1 or more.");
        }

        /** Returns the number of threads that a listener of Spring has on this transport. */
        public int concurrencyOfListeners(Environment environment) {
            return switch (type) {
                case RABBITMQ ->
                    environment.getProperty("spring.rabbitmq.listener.simple.concurrency", Integer.class, 1);
                case KAFKA -> environment.getProperty("spring.kafka.listener.concurrency", Integer.class, 1);
                default -> Subscription.DEFAULT_CONCURRENCY;
            };
        }

        public static boolean hasAmqpClient() {
            return ClassPath.has("dev.tidings.rabbitmq.RabbitAddress")
                    && ClassPath.has("com.rabbitmq.client.ConnectionFactory");
        }

        /** Hides the credentials. */
        @Override
        public String toString() {
            return "Broker[uri=" + (uri == null ? null : Credentials.hiddenIn(uri)) + ", topology=" + topology
                    + ", confirmTimeout=" + confirmTimeout + ", maxInFlight=" + maxInFlight + "]";
        }
    }

    public enum BrokerType {
        RABBITMQ,
        POSTGRES,
        KAFKA
    }

    /** The constants of RabbitMQ's adapter, which may be absent. */
    public enum TopologyMode {
        DECLARE,
        VERIFY,
        OFF
    }

    /**
     * Topics in Kafka.
     *
     * @param prefix Prefix of the topics of Tidings itself. All services that exchange messages use the same one.
     * @param partitions Partitions of a topic that Tidings creates. At most so many instances share its messages.
     * @param compactedTopics Compacted topics of which this service needs only the latest record of each key.
     * @param textKeyTopics Topics with text keys, although Spring Kafka's producer has a serializer for numbers.
     */
    public record KafkaTopics(
            @DefaultValue("tidings") String prefix,
            @DefaultValue("6") int partitions,
            @DefaultValue List<String> compactedTopics,
            @DefaultValue List<String> textKeyTopics) {
        public KafkaTopics {
            if (partitions < 1)
                throw new InvalidPropertyException(
                        "tidings.broker.kafka.partitions", "is " + partitions, "Set it to 1 or more.");
        }
    }

    /**
     * Queues in PostgreSQL.
     *
     * @param schema Schema of the queues. All services that exchange messages use the same one.
     * @param url JDBC URL of a shared database for the queues. Default: the application's database.
     * @param username User for 'tidings.broker.postgres.url'.
     * @param password Password for 'tidings.broker.postgres.url'.
     */
    public record PostgresQueues(
            @DefaultValue("tidings_broker") String schema,
            @Nullable String url,
            @Nullable String username,
            @Nullable String password) {

        /** Hides the credentials. */
        @Override
        public String toString() {
            return "PostgresQueues[schema=" + schema + "]";
        }
    }

    /**
     * Outbox and inbox in the application's database.
     *
     * @param enabled Whether to use outbox and inbox, if there are a DataSource and a transaction manager. Without them
     *     events leave before the commit and are handled at least once.
     * @param schema Schema of the tables. Services that share a database need one schema each.
     * @param inboxRetention Time for which duplicates are detected, counted back from the newest message of the slowest
     *     queue. At least 1d.
     * @param retention Time for which ended sagas, answers to their commands and append ids are kept. At least 1d, and
     *     longer than any saga takes. Default: no limit.
     * @param archive Time for which sent messages are kept, so that subscribers can fetch lost ones. 1d to 365d, without a
     *     limit of the size. Default: 7d, and at most 2 GiB.
     * @param archiveWithoutBodies Types whose bodies the archive does not keep, such as user.created.
     * @param heal Whether the service asks for lost messages, and answers such asks.
     * @param migrate Whether startup creates and migrates the tables, unless Liquibase is the only migration tool on
     *     the class path.
     * @param maxWaiting Maximum number of messages that wait in the outbox. Beyond it, publishing throws an
     *     OutboxFullException. 0 means no limit.
     * @param history Whether to keep the history of each message for a week, for 'tidings explain'.
     * @param freezePartitions Whether to stop creating and dropping the inbox's daily partitions, while the database
     *     allows no DDL.
     * @param listenUrl JDBC URL that bypasses a pooler such as PgBouncer, for the connection that listens for other
     *     instances. Default: a connection of the pool, unless it goes through a pooler.
     * @param besideOtherTransport Whether this instance starts although another uses the store with another transport.
     *     Neither may publish then.
     */
    public record Store(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("tidings") String schema,
            @DefaultValue("7d") Duration inboxRetention,
            @Nullable Duration retention,
            @Nullable Duration archive,
            @DefaultValue List<String> archiveWithoutBodies,
            @DefaultValue("true") boolean heal,
            @DefaultValue("true") boolean migrate,
            @DefaultValue("0") long maxWaiting,
            @DefaultValue("false") boolean history,
            @DefaultValue("false") boolean freezePartitions,
            @Nullable String listenUrl,
            @DefaultValue("false") boolean besideOtherTransport) {

        public Store {
            if (maxWaiting < 0)
                throw new InvalidPropertyException(
                        "tidings.store.max-waiting",
                        "is " + maxWaiting,
                        "Set it to 0 for no limit, or to a number such as 100000.");
            if (inboxRetention.compareTo(Duration.ofDays(1)) < 0)
                throw new InvalidPropertyException(
                        "tidings.store.inbox-retention", "is " + inboxRetention, "Set it to 1d or more.");
            if (retention != null && (retention.toDays() < 1 || retention.toDays() > 36_500))
                throw new InvalidPropertyException(
                        "tidings.store.retention",
                        "is " + retention,
                        "Set it to a duration from 1d to 36500d, such as 90d.");
            if (archive != null && (archive.toDays() < 1 || archive.toDays() > 365))
                throw new InvalidPropertyException(
                        "tidings.store.archive", "is " + archive, "Set it to a duration from 1d to 365d, such as 7d.");
        }

        /** Hides a password in the URL. */
        @Override
        public String toString() {
            return "Store[enabled=" + enabled + ", schema=" + schema + ", listenUrl="
                    + (listenUrl == null ? null : Credentials.hiddenIn(listenUrl)) + "]";
        }
    }

    /**
     * Encryption of personal data with one key for each person.
     *
     * @param masterKeys Keys that encrypt the keys of persons: 32 bytes each, in Base64. The first one encrypts; all of
     *     them decrypt.
     * @param expectErased Types of other services whose personal values handlers read as erased. Otherwise such messages
     *     become dead letters.
     */
    public record PersonalData(
            @DefaultValue List<String> masterKeys,
            @DefaultValue List<String> expectErased) {

        public PersonalData {
            masterKeys = List.copyOf(masterKeys);
        }

        /** Hides the keys. */
        @Override
        public String toString() {
            return "PersonalData[" + masterKeys.size() + " master keys]";
        }
    }

    /**
     * Limits for received messages, checked before they are read.
     *
     * @param maxBytes Maximum size of a message body. A larger message is parked unread.
     * @param maxDepth Maximum nesting of objects and arrays.
     */
    public record Limits(
            @DefaultValue("1MB") DataSize maxBytes,
            @DefaultValue("64") int maxDepth) {

        public Limits {
            if (maxBytes.toBytes() < 1 || maxBytes.toBytes() > Integer.MAX_VALUE)
                throw new InvalidPropertyException(
                        "tidings.limits.max-bytes", "is " + maxBytes, "Set it to 1B at least and below 2GB.");
            if (maxDepth < 1)
                throw new InvalidPropertyException(
                        "tidings.limits.max-depth", "is " + maxDepth, "Set it to 1 or more.");
        }

        public dev.tidings.Limits toLimits() {
            return dev.tidings.Limits.DEFAULT
                    .maxBytes(Math.toIntExact(maxBytes.toBytes()))
                    .maxDepth(maxDepth);
        }
    }

    /**
     * The web console inside this application. Each role includes the rights of those before it.
     *
     * @param enabled Whether to serve the console. It needs the dependency tidings-console, a servlet container and a
     *     login.
     * @param path Path of the console below the context path.
     * @param viewerRole The application's role that may see counts, lists and findings.
     * @param readerRole The application's role that may also see bodies, headers, stack traces and states.
     * @param operatorRole The application's role that may also change things.
     * @param allServices Whether to show all services in the databases of TIDINGS_DATABASE_URL, TIDINGS_DATABASE_URL_2
     *     and so on, as the command-line tool does. It also works with tidings.enabled=false.
     * @param logoutPath Path of the application's logout page below the context path, such as /logout. The console links
     *     to it. Default: no link.
     */
    public record Console(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("/tidings") String path,
            @DefaultValue("TIDINGS_VIEWER") String viewerRole,
            @DefaultValue("TIDINGS_READER") String readerRole,
            @DefaultValue("TIDINGS_OPERATOR") String operatorRole,
            @DefaultValue("false") boolean allServices,
            @Nullable String logoutPath) {

        public Console {
            if (!path.matches("(/[A-Za-z0-9_-][A-Za-z0-9._-]*)+/?"))
                throw new InvalidPropertyException(
                        "tidings.console.path",
                        "is '" + path + "'",
                        "Set it to a path of its own, such as /tidings or /admin/messages.");
            path = path.replaceFirst("/$", "");
            if (logoutPath != null && !logoutPath.matches("(/[A-Za-z0-9._~-]+)+/?"))
                throw new InvalidPropertyException(
                        "tidings.console.logout-path",
                        "is '" + logoutPath + "'",
                        "Set it to a path of this application, such as /logout.");
            requireRole("tidings.console.viewer-role", viewerRole);
            requireRole("tidings.console.reader-role", readerRole);
            requireRole("tidings.console.operator-role", operatorRole);
        }

        private static void requireRole(String key, String role) {
            if (role.isBlank())
                throw new InvalidPropertyException(
                        key, "is empty", "Set it to a role of the application. A role that nobody has admits nobody.");
        }
    }

    private static void requireNotNegative(String key, Duration value) {
        if (value.isNegative()) throw new InvalidPropertyException(key, "is negative", "Set it to 0s or more.");
    }
}
