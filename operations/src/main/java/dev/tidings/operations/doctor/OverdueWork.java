package dev.tidings.operations.doctor;

import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.Standstill;
import dev.tidings.postgres.Standstill.Blocked;
import dev.tidings.postgres.Standstill.Failing;
import dev.tidings.postgres.Standstill.Overdue;
import dev.tidings.postgres.StoreInspection;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Check that due work is done: sagas continue, scheduled messages leave, no subject is blocked, and old days of the
 * inbox are deleted.
 */
final class OverdueWork implements Check {

    private final StoreInspection store;

    OverdueWork(StoreInspection store) {
        this.store = store;
    }

    @Override
    public String about() {
        return "work of " + store.schema();
    }

    @Override
    public List<Finding> look() {
        return judge(store.standstill());
    }

    private List<Finding> judge(Standstill standstill) {
        var findings = new ArrayList<Finding>();
        overdue(
                findings,
                standstill.sagas(),
                "sagas-overdue",
                "sagas of " + store.schema(),
                "Start the service that defines them. If it runs, see its log for errors of these sagas.");
        overdue(
                findings,
                standstill.scheduled(),
                "schedule-overdue",
                "schedule of " + store.schema(),
                "Start a service of this schema. If one runs, see its log for errors of scheduled messages.");
        for (var saga : standstill.failing()) findings.add(failing(saga));
        for (var queue : standstill.blocked()) findings.add(blocked(queue));
        if (!standstill.daysLeft().isEmpty()) findings.add(left(standstill.daysLeft()));
        if (findings.isEmpty())
            findings.add(Finding.note("nothing-overdue", about(), "no saga or message is overdue, no subject blocked"));
        return findings;
    }

    private static void overdue(List<Finding> findings, Overdue overdue, String code, String about, String remedy) {
        var longest = overdue.longest();
        if (longest == null) return;
        findings.add(Finding.error(
                code,
                about,
                "due for more than a minute, but not processed: " + overdue.count() + ", the oldest for "
                        + Ages.text(longest),
                remedy));
    }

    private Finding failing(Failing saga) {
        return Finding.error(
                "sagas-failing",
                "saga " + saga.saga(),
                "cannot continue in spite of retries: " + saga.count() + "; the latest: " + saga.latest() + " ("
                        + saga.why() + ")",
                "Fix the reason: an error in a local step, or a state that needs a newer version of the service."
                        + " Tidings retries at least every eleven minutes. To retry one now, run"
                        + " " + Tool.COMMAND + " saga retry ID --because TEXT --schema " + store.schema());
    }

    private Finding blocked(Blocked queue) {
        return Finding.error(
                "subjects-blocked",
                "queue " + queue.queue(),
                "subjects blocked by a dead letter: " + queue.subjects() + "; messages that wait for it: "
                        + queue.waiting(),
                "Replay or discard these dead letters; the waiting messages then follow. " + Tool.COMMAND
                        + " dlq list --schema "
                        + store.schema() + " --queue "
                        + queue.queue() + " lists them.");
    }

    private Finding left(List<LocalDate> days) {
        return Finding.warning(
                "inbox-days-left",
                "inbox of " + store.schema(),
                "has expired days that are not deleted: "
                        + days.stream().map(LocalDate::toString).collect(Collectors.joining(", ")),
                "Look for a lock on these partitions, such as a dump or a long transaction, and check that the"
                        + " services' role may drop them. They only take up space.");
    }
}
