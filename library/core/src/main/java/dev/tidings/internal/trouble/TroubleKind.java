package dev.tidings.internal.trouble;

import static dev.tidings.internal.trouble.TroubleKind.Severity.ERROR;
import static dev.tidings.internal.trouble.TroubleKind.Severity.WARNING;
import static dev.tidings.internal.trouble.TroubleKind.Source.BROKER;
import static dev.tidings.internal.trouble.TroubleKind.Source.INSTANCE;
import static dev.tidings.internal.trouble.TroubleKind.Source.STORE;

import dev.tidings.Trouble;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The catalogue: each place where work can wait or stick. Health and the gauge {@code tidings.trouble} go through this
 * list, the doctor switches over it, and tests compare the alerts and the documentation with it.
 *
 * <p>The name of an entry is its code. Codes, health keys and alerts stay the same from release to release.
 */
public enum TroubleKind {
    OUTBOX_OLD(ERROR, STORE, "Messages do not leave the outbox", faces("oldOutbox", "MessagesLate", Page.OUTBOX)),
    ROWS_HELD(WARNING, STORE, "The broker refuses messages", faces("heldMessages", "MessagesHeld", Page.OUTBOX)),
    ROWS_GIVEN_UP(
            WARNING, STORE, "The relay has given messages up", faces("heldMessages", "MessagesGivenUp", Page.OUTBOX)),
    LANES_OWNERLESS(
            ERROR, STORE, "Nobody relays the outbox", faces("ownerlessLanes", "LanesWithoutOwner", Page.OUTBOX)),
    DEAD_LETTERS(WARNING, STORE, "Dead letters wait", faces("deadLetters", "DeadLetters", Page.DEAD_LETTERS)),
    RETRIES_STUCK(ERROR, STORE, "Retries are overdue", faces("stuckRetries", "RetriesStuck", Page.RETRIES)),
    SAGAS_STUCK(ERROR, STORE, "Sagas are stuck", faces("stuckSagas", "SagaStuck", Page.STUCK_SAGAS)),
    SAGAS_OVERDUE(ERROR, STORE, "Sagas are overdue", faces("overdueSagas", "MessagesLate", Page.SAGAS)),
    SCHEDULE_OVERDUE(
            ERROR, STORE, "Scheduled messages are overdue", faces("overdueSchedule", "MessagesLate", Page.SCHEDULED)),
    SAGAS_FAILING(ERROR, STORE, "Sagas keep failing", faces("failingSagas", "SagaFailing", Page.SAGAS)),
    SAGA_VERSION_MISSING(
            ERROR,
            STORE,
            "A saga's version is missing",
            faces("missingSagaVersions", "SagaVersionMissing", Page.SAGAS)),
    WAITS_OVERDUE(ERROR, STORE, "Sagas wait beyond their time", faces("overdueWaits", "SagaWaitOverdue", Page.SAGAS)),
    SUBJECTS_BLOCKED(
            ERROR,
            STORE,
            "Messages wait behind a dead letter",
            faces("blockedSubjects", "SubjectsBlocked", Page.DEAD_LETTERS)),
    SUBJECTS_LATE(
            WARNING, STORE, "Messages wait behind a retry", faces("lateSubjects", "SubjectsBlocked", Page.RETRIES)),
    TICK_OVERDUE(
            WARNING, STORE, "A recurring message is overdue", faces("overdueTicks", "TickOverdue", Page.SCHEDULED)),
    QUEUE_PAUSED(WARNING, STORE, "A queue is paused", faces("pausedQueues", "QueuePaused", Page.QUEUE)),
    PROJECTION_PARKED(
            ERROR,
            STORE,
            "A projection has parked streams",
            faces("parkedStreams", "ProjectionParked", Page.PROJECTION)),
    PROJECTION_BEHIND(
            ERROR, STORE, "A projection is behind", faces("lateProjections", "MessagesLate", Page.PROJECTION)),
    PROJECTION_STOPPED(
            WARNING,
            STORE,
            "Nobody runs a projection",
            faces("stoppedProjections", "ProjectionStopped", Page.PROJECTION)),
    APPEND_OPEN(ERROR, STORE, "An open transaction holds events back", faces("openAppend", "AppendOpen", Page.EVENTS)),
    JOB_STALLED(WARNING, STORE, "A bulk job does not continue", faces("stalledJobs", "JobStalled", Page.ACTIVITY)),
    MESSAGES_MISSING(ERROR, STORE, "Messages are missing", faces("missingMessages", "MessagesMissing", Page.AUDIT)),
    CHANGES_LOST(
            ERROR,
            STORE,
            "A publisher has lost changes that others have got",
            faces("lostChanges", "ChangesLost", Page.AUDIT)),

    QUEUE_UNCONSUMED(
            ERROR, BROKER, "Nobody consumes a queue", faces("unconsumedQueues", "SubscriptionAbsent", Page.QUEUE)),
    BROKER_DEAD_LETTERS(
            WARNING, BROKER, "Dead letters wait on the broker", faces("brokerDeadLetters", "DeadLetters", Page.QUEUE)),

    SNAPSHOT_OLD(
            WARNING,
            BROKER,
            "An old snapshot lets the queues' tables grow",
            faces("oldSnapshot", "SnapshotOld", Page.FLOW)),
    REPLICAS_FEW(WARNING, BROKER, "A topic has too few replicas", faces("fewReplicas", "ReplicasFew", Page.FLOW)),
    PARTITIONS_CHANGED(
            WARNING, BROKER, "A topic has new partitions", faces("changedPartitions", "PartitionsChanged", Page.FLOW)),
    TOPIC_COMPACTED(
            WARNING, BROKER, "A queue reads a compacted topic", faces("compactedTopics", "TopicCompacted", Page.QUEUE)),
    RETENTION_NEAR(
            ERROR,
            BROKER,
            "Unread records are near the retention",
            faces("nearRetention", "RetentionNear", Page.QUEUE)),
    RECORDS_LOST(ERROR, BROKER, "Unread records are lost", faces("lostRecords", "RecordsLost", Page.QUEUE)),

    TRANSACTION_OPEN(
            WARNING,
            BROKER,
            "An open transaction holds records back",
            faces("openTransactions", "MessagesLate", Page.QUEUE)),
    QUEUE_LATE(WARNING, INSTANCE, "Messages wait in a queue", faces("slowQueues", "MessagesLate", Page.QUEUE)),
    OVER_AGE_BUDGET(
            ERROR, INSTANCE, "Messages are over their age budget", faces("lateMessages", "OverAgeBudget", Page.QUEUE)),
    CIRCUIT_BREAKER_OPEN(
            WARNING, INSTANCE, "A circuit breaker is open", faces("circuitBreakers", "CircuitBreakerOpen", Page.QUEUE)),
    QUEUE_SHARED(ERROR, INSTANCE, "Two stores share a queue", faces("sharedQueues", "QueueShared", Page.QUEUE)),
    HANDLERS_STUCK(WARNING, INSTANCE, "Handlers do not return", faces("stuckHandlers", "HandlersStuck", Page.HANDLER)),
    POOL_HELD(WARNING, INSTANCE, "Slow handlers hold the pool", faces("poolHolders", "PoolHeld", Page.QUEUE)),
    SINK_FAILS(WARNING, INSTANCE, "A forwarder's sink fails", faces("failingSinks", "SinkFails", Page.QUEUE)),
    TICK_FAILS(WARNING, INSTANCE, "A recurring message fails", faces("failingTicks", "TickFails", Page.SCHEDULED)),
    QUEUE_MOVING(WARNING, INSTANCE, "Work moves between queues", faces("movingQueues", "QueueMoving", Page.QUEUE)),
    QUEUE_LEFT(WARNING, INSTANCE, "A queue is left over", faces("leftQueues", "LeftOver", Page.LEFTOVERS)),
    BINDING_LEFT(WARNING, INSTANCE, "A binding is left over", faces("leftBindings", "LeftOver", Page.LEFTOVERS)),
    RISKY_SETUP(WARNING, INSTANCE, "A setup puts messages at risk", faces("riskySetups", "RiskySetup", Page.FLOW)),
    HEALING_REFUSED(
            WARNING, INSTANCE, "The broker's rights prevent healing", faces("healing", "HealingRefused", Page.AUDIT)),
    BROKER_REFUSES(ERROR, INSTANCE, "The broker refuses a service", faces("conditions", "BrokerRefuses", Page.FLOW)),
    BROKER_BLOCKED(ERROR, INSTANCE, "The broker takes no messages", faces("reason", "BrokerBlocked", Page.FLOW)),
    BROKER_DISCONNECTED(
            ERROR, INSTANCE, "A service does not reach the broker", faces("reason", "Disconnected", Page.FLOW)),
    DATABASE_SILENT(
            ERROR, INSTANCE, "A service does not reach its database", faces("store", "DatabaseSilent", Page.FLOW));

    /** Work is late after this time. The function {@code troubles} and the alerts use the same time. */
    public static final Duration LATE_AFTER = Duration.ofMinutes(1);

    private static final Map<String, TroubleKind> BY_CODE =
            Arrays.stream(values()).collect(Collectors.toMap(TroubleKind::code, Function.identity()));

    private final Severity severity;
    private final Source source;
    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // a record of texts and a constant
    private final Faces faces;

    TroubleKind(Severity severity, Source source, String title, Faces faces) {
        this.severity = severity;
        this.source = source;
        this.title = title;
        this.faces = faces;
    }

    public enum Severity {
        /** The service works, but a part of its work waits. */
        WARNING,
        /** Work waits until a person acts. */
        ERROR
    }

    /** The one that knows of a trouble. */
    public enum Source {
        /** The function {@code troubles} finds it in the tables. */
        STORE,
        /** The broker reports it, or the depth of a queue shows it. */
        BROKER,
        /** Only the instance knows it, and notes it in the store for the doctor and the console. */
        INSTANCE
    }

    private record Faces(String healthKey, String alert, Page page) {}

    private static Faces faces(String healthKey, String alert, Page page) {
        return new Faces(healthKey, "Tidings" + alert, page);
    }

    /** Returns null for the code of a newer release. */
    public static @Nullable TroubleKind of(String code) {
        return BY_CODE.get(code);
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the code of the doctor's finding. Two findings are older than their entries, and keep their codes. */
    public String findingCode() {
        return switch (this) {
            case BROKER_DEAD_LETTERS -> DEAD_LETTERS.code();
            case DATABASE_SILENT -> "service-attention";
            default -> code();
        };
    }

    public Severity severity() {
        return severity;
    }

    public Source source() {
        return source;
    }

    /** Returns a headline for people. */
    public String title() {
        return title;
    }

    /** Returns the name of the detail in Spring's health. */
    public String healthKey() {
        return faces.healthKey();
    }

    /** Returns the name of the alert in {@code ops/prometheus/rules.yml}. */
    public String alert() {
        return faces.alert();
    }

    /**
     * Returns the address of the console's page with the remedy, relative to the console's root.
     *
     * @param name as in {@link Trouble#name()}
     */
    public String page(String service, String name) {
        return faces.page().address(service, name);
    }

    /** Returns why the console cannot know of this trouble, and the doctor only by {@code --health}. Usually null. */
    public @Nullable String whyUnseenInConsole() {
        return this == DATABASE_SILENT ? "an instance that does not reach its database cannot note this there" : null;
    }

    /** Returns whether each start or deployment causes this for a moment. An instance then waits for a second look. */
    public boolean isUsualForAMoment() {
        return this == SAGA_VERSION_MISSING || this == LANES_OWNERLESS || this == QUEUE_UNCONSUMED;
    }

    public boolean is(Trouble trouble) {
        return this == of(trouble.code());
    }

    public Trouble at(String name, long count, String reason) {
        return new Trouble(code(), name, count, null, reason);
    }

    public Trouble late(String name, long count, Duration age) {
        return new Trouble(code(), name, count, age, "");
    }
}
