package dev.tidings.torture.bug;

import static dev.tidings.torture.bug.MethodReplacement.method;
import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxRecords.Claim;
import dev.tidings.internal.store.OutboxRecords.Position;
import dev.tidings.internal.store.OutboxRecords.Settled;
import dev.tidings.internal.store.OutboxRecords.Sweep;
import dev.tidings.internal.store.PendingMessage;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Defects between the publishing transaction and the relay. */
final class OutboxBug {

    static final List<SeededBug> ALL = List.of(
            SeededBug.of(
                    "outside-the-transaction",
                    "what is published is stored after the commit",
                    "H10",
                    "kill-producer,kill-consumer",
                    () -> DefectPatch.store(store -> store.writing(method(Outbox.class, "add", (arguments, right) -> {
                        var url = ((Connection) arguments[0]).getMetaData().getURL();
                        Thread.ofVirtual().start(() -> later(url, connection -> right.call(connection, arguments[1])));
                        return null;
                    })))),
            SeededBug.of(
                    "command-may-go-nowhere",
                    "a command need not be routable",
                    "H2",
                    "unbind",
                    () -> DefectPatch.store(store -> store.writing(method(Outbox.class, "add", (arguments, right) -> {
                        var free = new ArrayList<PendingMessage>();
                        for (var each : (List<?>) arguments[1])
                            if (each instanceof PendingMessage(var message, var subject, var must, var linking))
                                free.add(new PendingMessage(message, subject, false, linking));
                        return right.call(arguments[0], free);
                    })))),
            ofRelay(
                    "deleted-when-claimed",
                    "a row goes when it is claimed",
                    "H1",
                    "kill-leader,cut-frozen",
                    () -> DefectPatch.store(store ->
                            store.records(records -> method(OutboxRecords.class, "claim", (arguments, right) -> {
                                        var claim = (Claim) requireNonNull(right.call(arguments));
                                        records.remove((String) arguments[0], settled(claim, (List<?>) arguments[1]));
                                        return claim;
                                    })
                                    .apply(records)))),
            SeededBug.of(
                    "rows-stay",
                    "rows do not go after their confirms",
                    "H11",
                    "",
                    () -> DefectPatch.store(store -> store.records(method(
                            OutboxRecords.class,
                            "remove",
                            (arguments, right) -> ((Collection<?>) arguments[1]).size())))),
            ofRelay(
                    "lane-order-ignored",
                    "rows of a lane leave in any order",
                    "H22",
                    "",
                    () -> claims(claim -> claim(claim, claim.rows().reversed()))),
            ofRelay(
                    "subject-together",
                    "several of a subject wait for their confirms",
                    "H22",
                    "full-queue",
                    () -> claims(claim -> claim(
                            claim,
                            claim.rows().stream().map(OutboxBug::withoutSubject).toList()))),
            ofRelay(
                    "gap-skipped",
                    "rows below the relay's cursor are not asked for",
                    "H21",
                    "cut-frozen,reset",
                    () -> DefectPatch.store(store ->
                            store.records(method(OutboxRecords.class, "claim", (arguments, right) -> {
                                var positions = new ArrayList<Position>();
                                for (var each : (List<?>) arguments[1])
                                    if (each instanceof Position(var lane, var epoch, var after, var ids, var sweep))
                                        positions.add(new Position(lane, epoch, after, List.of(), Sweep.NONE));
                                return right.call(arguments[0], positions, arguments[2]);
                            })))),
            SeededBug.of(
                    "held-for-ever",
                    "a row that nobody took is not tried again",
                    "H2",
                    "unbind",
                    () -> DefectPatch.store(store ->
                            store.records(method(OutboxRecords.class, "hold", (arguments, right) -> {
                                var held = new ArrayList<OutboxRecord.Held>();
                                for (var each : (Collection<?>) arguments[1])
                                    if (each instanceof OutboxRecord.Held(var key, var wait, var reason))
                                        held.add(
                                                new OutboxRecord.Held(key, new OutboxRecord.Wait.ForAPerson(), reason));
                                return right.call(arguments[0], held);
                            })))),
            ofRelay(
                    "epoch-not-checked",
                    "whoever lost a lane still claims and removes its rows",
                    "H11",
                    "",
                    () -> DefectPatch.sql(
                                    "outbox_claim",
                                    "where l.owner = me and l.expires_at > clock_timestamp()",
                                    "where true")
                            .and(DefectPatch.sql("outbox_claim", "and l.epoch = p.epoch", ""))
                            .and(DefectPatch.sql(
                                    "outbox_claim_new",
                                    "where l.owner = me and l.expires_at > clock_timestamp() and l.epoch = p.epoch",
                                    ""))
                            .and(lease(Duration.ofMillis(100)))),
            SeededBug.of("lease-never-renewed", "a relay believes in leases that have ended", "H12", "", () -> {
                Map<Integer, Long> believed = new ConcurrentHashMap<>();
                return DefectPatch.store(store -> store.lanes(method(
                                Lanes.class, "renew", (arguments, right) -> new Lanes.Renewal(believed, 1, Lane.COUNT)))
                        .lanes(method(Lanes.class, "take", (arguments, right) -> {
                            var taken = (Map<?, ?>) requireNonNull(right.call(arguments));
                            taken.forEach((lane, epoch) -> believed.put((Integer) lane, (Long) epoch));
                            return taken;
                        })));
            }),
            SeededBug.of(
                    "always-next",
                    "a committer sends although an earlier message of the subject waits",
                    "H22",
                    "cut-frozen",
                    () -> DefectPatch.sql("outbox_is_next", "begin", "begin return true;")),
            SeededBug.of(
                    "scheduled-stays",
                    "a scheduled message moves and stays",
                    "H25",
                    "",
                    () -> DefectPatch.sql(
                            "scheduled_move",
                            "delete from scheduled s where",
                            "update scheduled s set due_at = clock_timestamp() where")));

    private OutboxBug() {}

    /** A defect that shows only in a busy relay. Its processes reserve no rows. */
    private static SeededBug ofRelay(
            String word, String what, String hazard, String faults, Supplier<DefectPatch> patch) {
        var relayOnly = DefectPatch.store(store -> store.writing(UnaryOperator.identity()));
        return SeededBug.of(word, what, hazard, faults, () -> patch.get().and(relayOnly));
    }

    private static List<Settled> settled(Claim claim, List<?> positions) {
        var epochs = new HashMap<Integer, Long>();
        for (var each : positions) if (each instanceof Position at) epochs.put(at.lane(), at.epoch());
        return claim.rows().stream()
                .map(row -> new Settled(row, requireNonNull(epochs.get(row.lane()))))
                .toList();
    }

    private interface Step {
        @Nullable
        Object on(Connection connection) throws Throwable;
    }

    /** Runs the step a moment later on another connection, like an application that publishes after its commit. */
    private static void later(String url, Step step) {
        try {
            TimeUnit.MILLISECONDS.sleep(300); // so that a fault can hit the gap
            try (var connection = DriverManager.getConnection(url)) {
                step.on(connection);
            }
        } catch (Throwable e) {
            LoggerFactory.getLogger(OutboxBug.class).debug("not published", e);
        }
    }

    private static DefectPatch claims(UnaryOperator<Claim> change) {
        return DefectPatch.store(store -> store.records(method(
                OutboxRecords.class,
                "claim",
                (arguments, right) -> change.apply((Claim) requireNonNull(right.call(arguments))))));
    }

    private static Claim claim(Claim claim, List<OutboxRecord> rows) {
        return new Claim(claim.xmin(), claim.xmax(), claim.complete(), rows);
    }

    private static OutboxRecord withoutSubject(OutboxRecord row) {
        var free =
                new PendingMessage(row.pending().message(), null, row.pending().mustRoute());
        return new OutboxRecord(row.lane(), row.id(), free, null, row.held(), row.attempts(), row.age());
    }

    /** Makes the database end a lane's lease sooner than the relay expects. */
    private static DefectPatch lease(Duration lease) {
        return DefectPatch.store(store -> store.lanes(method(
                        Lanes.class, "take", (arguments, right) -> right.call(arguments[0], arguments[1], lease)))
                .lanes(method(
                        Lanes.class, "renew", (arguments, right) -> right.call(arguments[0], lease, arguments[2]))));
    }
}
