package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;

/** The checks of one service's tables. Each entry of the catalogue has one, unless the tables cannot show it. */
final class SchemaChecks {

    private final Check outboxAge;
    private final Check heldRows;
    private final Check lanes;
    private final Check inbox;
    private final Check unhandled;
    private final Check stuckSagas;
    private final Check sagaVersions;
    private final Check overdue;
    private final Check pauses;
    private final Check projections;
    private final Check jobs;
    private final Check missing;
    private final Check instances;

    SchemaChecks(Tables tables, Duration maxAge) {
        this.outboxAge = new OutboxAge(tables, maxAge);
        this.heldRows = new HeldRows(tables);
        this.lanes = new LaneOwners(tables);
        this.inbox = new InboxPartitions(tables.store());
        this.unhandled = new UnhandledMessages(tables);
        this.stuckSagas = new StuckSagas(tables);
        this.sagaVersions = new SagaVersionsInUse(tables.store());
        this.overdue = new OverdueWork(tables);
        this.pauses = new PausedQueues(tables);
        this.projections = new ProjectionProgress(tables);
        this.jobs = new StalledJobs(tables);
        this.missing = new MissingMessages(tables);
        this.instances = new InstanceNotes(tables);
    }

    List<Check> all() {
        var all = new LinkedHashSet<>(List.of(outboxAge, heldRows, lanes, inbox));
        for (var kind : TroubleKind.values()) all.addAll(of(kind));
        return List.copyOf(all);
    }

    private List<Check> of(TroubleKind kind) {
        return switch (kind) {
            case OUTBOX_OLD -> List.of(outboxAge);
            case ROWS_HELD, ROWS_GIVEN_UP -> List.of(heldRows);
            case LANES_OWNERLESS -> List.of(lanes);
            case DEAD_LETTERS, RETRIES_STUCK -> List.of(unhandled);
            case SAGAS_STUCK -> List.of(stuckSagas);
            case SAGA_VERSION_MISSING -> List.of(sagaVersions);
            case SAGAS_OVERDUE,
                    SCHEDULE_OVERDUE,
                    SAGAS_FAILING,
                    WAITS_OVERDUE,
                    SUBJECTS_BLOCKED,
                    SUBJECTS_LATE,
                    TICK_OVERDUE -> List.of(overdue);
            case QUEUE_PAUSED -> List.of(pauses);
            case PROJECTION_PARKED, PROJECTION_BEHIND, PROJECTION_STOPPED, APPEND_OPEN -> List.of(projections);
            case JOB_STALLED -> List.of(jobs);
            case MESSAGES_MISSING, CHANGES_LOST -> List.of(missing);
            case QUEUE_LATE,
                    OVER_AGE_BUDGET,
                    CIRCUIT_BREAKER_OPEN,
                    QUEUE_SHARED,
                    HANDLERS_STUCK,
                    POOL_HELD,
                    SINK_FAILS,
                    TICK_FAILS,
                    QUEUE_MOVING,
                    QUEUE_LEFT,
                    BINDING_LEFT,
                    RISKY_SETUP,
                    HEALING_REFUSED,
                    BROKER_REFUSES,
                    BROKER_BLOCKED,
                    BROKER_DISCONNECTED -> List.of(instances);
            // BrokerInspection asks the broker, and ServiceHealth asks the service.
            case QUEUE_UNCONSUMED,
                    BROKER_DEAD_LETTERS,
                    SNAPSHOT_OLD,
                    REPLICAS_FEW,
                    PARTITIONS_CHANGED,
                    TOPIC_COMPACTED,
                    RETENTION_NEAR,
                    RECORDS_LOST,
                    TRANSACTION_OPEN,
                    DATABASE_SILENT -> List.of();
        };
    }
}
