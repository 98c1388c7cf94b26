package dev.tidings.console.overview;

import dev.tidings.console.web.Links;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.text.Tool;
import org.jspecify.annotations.Nullable;

/**
 * The way from a finding to its fix.
 *
 * @param href the page with the buttons; null if the console has none
 * @param advice the doctor's remedy, without the commands that the page's buttons replace; may be empty
 */
public record Remedy(@Nullable String href, String label, String advice) {

    private static final String QUEUE = "queue ";

    public static Remedy of(Finding finding) {
        var page = finding.page();
        if (page == null
                && finding.about().startsWith(QUEUE)
                && !finding.service().isEmpty()) {
            var queue = finding.subject().isEmpty() ? finding.about().substring(QUEUE.length()) : finding.subject();
            return new Remedy(
                    Links.to("flow/queue", "service", finding.service(), "queue", queue),
                    "Open the queue",
                    finding.remedy());
        }
        if (page == null) return new Remedy(null, "", finding.remedy());
        // The doctor's remedy is SQL, which would leave no row in the audit trail.
        if (finding.kind() == TroubleKind.ROWS_GIVEN_UP) return new Remedy(page, "Send or delete", "");
        var action = action(finding);
        return action == null
                ? new Remedy(page, destination(page), finding.remedy())
                : new Remedy(page, action, beforeCommand(finding.remedy()));
    }

    /** Returns the whole sentences before the first command. */
    private static String beforeCommand(String remedy) {
        int command = remedy.indexOf(Tool.COMMAND + " ");
        return command < 0 ? remedy : remedy.substring(0, remedy.lastIndexOf(". ", command) + 1);
    }

    /** Returns null if the fix is outside the console. */
    private static @Nullable String action(Finding finding) {
        var kind = finding.kind();
        if (kind == null) return null;
        return switch (kind) {
            case DEAD_LETTERS, SUBJECTS_BLOCKED -> "Replay or discard";
            case SAGAS_STUCK -> "Resume or skip";
            case SAGAS_FAILING -> "Retry or cancel";
            case MESSAGES_MISSING -> "Repair the queue";
            case QUEUE_PAUSED -> "Resume the queue";
            case PROJECTION_PARKED -> "Retry the streams";
            default -> null;
        };
    }

    private static String destination(String page) {
        return switch (page.split("\\?", 2)[0]) {
            case "flow" -> "See the flow";
            case "flow/leftovers" -> "See the leftovers";
            case "audit" -> "See the audit";
            case "flow/queue" -> "Open the queue";
            case "failed/retries" -> "See the retries";
            case "failed/scheduled" -> "See the schedule";
            case "failed/outbox" -> "See the outbox";
            case "sagas" -> "See the sagas";
            case "activity" -> "See the jobs";
            case "events", "events/projection" -> "See the projection";
            default -> "See the details";
        };
    }
}
