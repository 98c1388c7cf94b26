package dev.tidings.console.audit;

import dev.tidings.console.web.Tone;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.audit.Repairs;
import org.jspecify.annotations.Nullable;

/**
 * @param report null before the first result
 * @param repair null if no console has planned one lately
 */
public record AuditPage(@Nullable AuditReport report, boolean isRunning, Repairs.@Nullable Status repair) {

    /** The API names more. */
    public static final int MOST_NAMED = 20;

    public static Tone toneOf(AuditReport report) {
        return report.hasLosses() ? Tone.ERROR : report.isProven() ? Tone.OK : Tone.WARNING;
    }
}
