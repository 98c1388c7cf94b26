package dev.tidings.console.audit;

import dev.tidings.console.web.Tone;
import dev.tidings.operations.audit.AuditReport;
import org.jspecify.annotations.Nullable;

/** @param report null before the first result */
public record AuditPage(@Nullable AuditReport report, boolean isRunning) {

    /** The API names more. */
    public static final int MOST_NAMED = 20;

    public static Tone toneOf(AuditReport report) {
        return report.hasLosses() ? Tone.ERROR : report.isProven() ? Tone.OK : Tone.WARNING;
    }
}
