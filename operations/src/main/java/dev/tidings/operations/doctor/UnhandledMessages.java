package dev.tidings.operations.doctor;

import dev.tidings.deadletter.DeadLetterGroup;
import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.StoreInspection;
import java.util.ArrayList;
import java.util.List;

/** Check that every message took effect or will be retried soon. */
final class UnhandledMessages implements Check {

    private static final String DEAD = "dead-letters";
    private static final String STUCK = "retries-stuck";
    private static final String WAITING = "retries-waiting";

    /** The exception that refuses an id from before the retention. */
    private static final String FORGOTTEN = ".retention.ForgottenException";

    private final StoreInspection store;

    UnhandledMessages(StoreInspection store) {
        this.store = store;
    }

    @Override
    public String about() {
        return "messages of " + store.schema();
    }

    @Override
    public List<Finding> look() {
        var findings = new ArrayList<Finding>();
        for (var group : store.deadLetters().groups(UnhandledFilter.ALL)) findings.add(dead(group));
        findings.add(retries(store.retries().status(UnhandledFilter.ALL)));
        return findings;
    }

    private Finding dead(DeadLetterGroup group) {
        var exception = group.exception() == null ? "" : " " + group.exception();
        return Finding.warning(
                DEAD,
                "queue " + group.queue(),
                "dead letters" + (group.type() == null ? "" : " of " + group.type()) + ": " + group.count()
                        + ", because: " + group.reason() + exception,
                remedy(group));
    }

    private String remedy(DeadLetterGroup group) {
        var options = " --schema " + store.schema() + " --queue " + group.queue();
        var exception = group.exception();
        if (exception != null && exception.endsWith(FORGOTTEN))
            return "A replay does not help: the retention has deleted the records that detect their duplicates. "
                    + Tool.COMMAND + " dlq list" + options + " says what to do for each. Then run dlq discard.";
        return "Fix the cause, then run " + Tool.COMMAND + " dlq replay" + options
                + ". To give them up, run dlq discard instead. dlq list lists them.";
    }

    private Finding retries(Retries.Status status) {
        if (status.stuck() > 0)
            return Finding.error(
                    STUCK,
                    about(),
                    "due for more than a minute, but not handled: " + status.stuck()
                            + (status.suspect() == 0 ? "" : ", of which an attempt never ended: " + status.suspect()),
                    "Start the services that subscribe to their queues. If they run, check their health for an open"
                            + " circuit breaker, and look for a pause. " + Tool.COMMAND + " retries list --schema "
                            + store.schema()
                            + " lists the messages.");
        long all = status.waiting() + status.underWay() + status.behind();
        var oldest = status.oldest();
        return Finding.note(
                WAITING,
                about(),
                oldest == null
                        ? "no message waits for a retry"
                        : "waiting for a retry: " + all + ", the first arrived " + Ages.text(oldest) + " ago");
    }
}
