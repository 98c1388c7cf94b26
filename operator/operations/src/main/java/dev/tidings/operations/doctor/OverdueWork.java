package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.doctor.Tables.Found;
import dev.tidings.operations.saga.OverdueWaits;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Check that due work is done: sagas continue, scheduled messages leave, no subject is blocked, and old days of the
 * inbox are deleted.
 */
final class OverdueWork implements Check {

    private static final String FAILING = """
        select id, coalesce(failure, '')
          from (select id, failure, failed_at from {schema}.saga where failures >= 3 and name = ? limit ?) s
         order by failed_at desc limit 1""";

    /** The horizon moves first, and the partitions before it are dropped afterwards. */
    private static final String DAYS_LEFT = """
        select d.day from (select to_date(substr(c.relname, 7), 'YYYYMMDD') as day
                             from pg_inherits i join pg_class c on c.oid = i.inhrelid
                            where i.inhparent = '{schema}.inbox'::regclass and c.relname ~ '^inbox_[0-9]{8}$') d
         where d.day + 2 <= (select (forgotten_before at time zone 'UTC')::date from {schema}.inbox_horizon)
         order by d.day""";

    private final Tables tables;

    OverdueWork(Tables tables) {
        this.tables = tables;
    }

    @Override
    public String about() {
        return "work of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        var findings = new ArrayList<Finding>();
        findings.addAll(overdue(
                TroubleKind.SAGAS_OVERDUE,
                "sagas of " + tables.schema(),
                "Start the service that defines them. If it runs, see its log for errors of these sagas."));
        findings.addAll(overdue(
                TroubleKind.SCHEDULE_OVERDUE,
                "schedule of " + tables.schema(),
                "Start a service of this schema. If one runs, see its log for errors of scheduled messages."));
        var failing = byName(TroubleKind.SAGAS_FAILING);
        for (var saga : failing) findings.add(failing(saga, Tables.sum(failing)));
        var waiting = byName(TroubleKind.WAITS_OVERDUE);
        for (var saga : waiting) findings.add(waiting(saga, Tables.sum(waiting)));
        for (var queue : byName(TroubleKind.SUBJECTS_BLOCKED)) findings.add(blocked(queue));
        for (var queue : byName(TroubleKind.SUBJECTS_LATE)) findings.add(late(queue));
        for (var tick : byName(TroubleKind.TICK_OVERDUE)) findings.add(tick(tick));
        var daysLeft = tables.service().query(DAYS_LEFT, row -> row.getObject(1, LocalDate.class));
        if (!daysLeft.isEmpty()) findings.add(left(daysLeft));
        if (findings.isEmpty())
            findings.add(Finding.note("nothing-overdue", about(), "no saga or message is overdue, no subject blocked"));
        return findings;
    }

    private List<Found> byName(TroubleKind kind) throws SQLException {
        return tables.troubles(kind).stream()
                .sorted(Comparator.comparing(Found::name))
                .toList();
    }

    private List<Finding> overdue(TroubleKind kind, String about, String remedy) throws SQLException {
        var found = tables.troubles(kind);
        if (found.isEmpty()) return List.of();
        var longest = Collections.max(found.stream().map(Found::age).toList());
        return List.of(Finding.of(
                        kind,
                        found.size() == 1 ? found.getFirst().name() : "",
                        about,
                        "due for more than a minute, but not processed: " + tables.countFound(Tables.sum(found))
                                + ", the oldest for " + Ages.text(longest),
                        remedy)
                .saying(Sentences.count(tables.countFound(Tables.sum(found)), "timer is overdue", "timers are overdue")
                        + ", the oldest for " + Ages.text(longest) + "."));
    }

    private record Failing(String id, String error) {}

    private Finding failing(Found saga, long all) throws SQLException {
        var latest = tables.service()
                .query(FAILING, row -> new Failing(row.getString(1), row.getString(2)), saga.name(), tables.bound());
        return Finding.of(
                        TroubleKind.SAGAS_FAILING,
                        saga.name(),
                        "saga " + saga.name(),
                        "cannot continue in spite of retries: " + tables.countFound(saga.count(), all)
                                + (latest.isEmpty()
                                        ? ""
                                        : "; the latest: " + latest.getFirst().id() + " ("
                                                + latest.getFirst().error() + ")"),
                        "Fix the reason: an error in a local step, or a state that needs a newer version of the service."
                                + " Tidings retries at least every eleven minutes. To retry one now, run"
                                + " " + Tool.COMMAND + " saga retry ID --because TEXT --schema " + tables.schema())
                .saying(Sentences.count(tables.countFound(saga.count(), all), "saga", "sagas")
                        + " cannot continue in spite of retries."
                        + (latest.isEmpty()
                                ? ""
                                : " The latest error is "
                                        + Sentences.quoted(latest.getFirst().error()) + "."));
    }

    private Finding waiting(Found saga, long all) throws SQLException {
        var first = OverdueWaits.first(tables.service(), saga.name(), 1);
        return Finding.of(
                        TroubleKind.WAITS_OVERDUE,
                        saga.name(),
                        "saga " + saga.name(),
                        "still waiting although the time is up: " + tables.countFound(saga.count(), all)
                                + ", the oldest for "
                                + Ages.text(saga.age())
                                + (first.isEmpty()
                                        ? ""
                                        : "; for example " + first.getFirst().id()),
                        "Check whether saga." + saga.name()
                                + ".events or the saga's queue for replies is paused or slow, and"
                                + " replay their dead letters. To send a discarded timeout again, run " + Tool.COMMAND
                                + " saga retry ID --because TEXT --schema " + tables.schema())
                .saying(Sentences.count(tables.countFound(saga.count(), all), "wait is overdue", "waits are overdue")
                        + ", the oldest for " + Ages.text(saga.age()) + ".");
    }

    private Finding blocked(Found queue) throws SQLException {
        var blockers = Blockers.of(tables, queue, "DEAD");
        return blockers.narrow(Finding.of(
                        TroubleKind.SUBJECTS_BLOCKED,
                        queue.name(),
                        "queue " + queue.name(),
                        "subjects blocked by a dead letter: " + queue.subjects() + "; messages that wait for it: "
                                + tables.countFound(queue.count()),
                        "Replay or discard these dead letters; the waiting messages then follow. " + Tool.COMMAND
                                + " dlq list --schema " + tables.schema() + blockers.arguments() + " lists them."
                                + blockers.caveat()))
                .saying("Dead letters block " + Sentences.count(queue.subjects(), "subject") + ", so "
                        + Sentences.count(
                                tables.countFound(queue.count()), "later message waits", "later messages wait")
                        + ".");
    }

    private Finding late(Found queue) throws SQLException {
        var blockers = Blockers.of(tables, queue, "RETRY");
        return blockers.narrow(Finding.of(
                        TroubleKind.SUBJECTS_LATE,
                        queue.name(),
                        "queue " + queue.name(),
                        "subjects blocked by a retry: " + queue.subjects() + "; messages that wait for it: "
                                + tables.countFound(queue.count()) + ", the oldest for " + Ages.text(queue.age()),
                        "Fix the cause, then run " + Tool.COMMAND + " retries now --schema " + tables.schema()
                                + blockers.arguments() + " to retry them. retries list shows the failures."
                                + blockers.caveat()))
                .saying("Retries block " + Sentences.count(queue.subjects(), "subject") + ", so "
                        + Sentences.count(
                                tables.countFound(queue.count()), "later message waits", "later messages wait")
                        + ", the oldest for " + Ages.text(queue.age()) + ".");
    }

    private Finding tick(Found recurring) {
        return Finding.of(
                TroubleKind.TICK_OVERDUE,
                recurring.name(),
                "recurring " + recurring.name(),
                "its tick has been due for " + Ages.text(recurring.age()),
                "Start the service that publishes it. If it runs, see its log. If you have removed the recurring message,"
                        + " delete its row from the table " + tables.schema() + ".recurrence.");
    }

    private Finding left(List<LocalDate> days) {
        return Finding.warning(
                "inbox-days-left",
                "inbox of " + tables.schema(),
                "has expired days that are not deleted: "
                        + days.stream().map(LocalDate::toString).collect(Collectors.joining(", ")),
                "Look for a lock on these partitions, such as a dump or a long transaction, and check that the"
                        + " services' role may drop them. They only take up space.");
    }
}
