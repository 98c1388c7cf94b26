package dev.tidings.operations.sample;

import static java.util.Comparator.comparing;
import static java.util.Comparator.reverseOrder;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.doctor.Finding;
import java.util.List;

/** The order in which a person should look at findings: errors before warnings, and causes before their symptoms. */
final class Urgency {

    /** Each of these also makes other work late. */
    private static final List<TroubleKind> CAUSES = List.of(
            TroubleKind.BROKER_DISCONNECTED,
            TroubleKind.BROKER_BLOCKED,
            TroubleKind.BROKER_REFUSES,
            TroubleKind.LANES_OWNERLESS,
            TroubleKind.QUEUE_UNCONSUMED,
            TroubleKind.APPEND_OPEN,
            TroubleKind.CIRCUIT_BREAKER_OPEN,
            TroubleKind.QUEUE_PAUSED);

    private Urgency() {}

    static List<Finding> sorted(List<Finding> findings) {
        return findings.stream()
                .filter(each -> each.severity() != Finding.Severity.NOTE)
                .sorted(comparing(Finding::severity, reverseOrder()).thenComparingInt(Urgency::rank))
                .toList();
    }

    /** An error of the set-up may cause any other. A warning about the set-up can wait. */
    private static int rank(Finding finding) {
        var kind = finding.kind();
        if (kind == null) return finding.severity() == Finding.Severity.ERROR ? -1 : Integer.MAX_VALUE;
        return CAUSES.contains(kind) ? CAUSES.indexOf(kind) : CAUSES.size();
    }
}
