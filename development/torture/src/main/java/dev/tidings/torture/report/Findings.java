package dev.tidings.torture.report;

import dev.tidings.torture.fault.PastFault;
import dev.tidings.torture.ledger.Evidence;
import dev.tidings.torture.ledger.Ledger;
import dev.tidings.torture.ledger.Sent;
import dev.tidings.torture.ledger.Violation;
import java.time.Instant;
import java.util.List;

/** Results of a run. */
public record Findings(
        long seed,
        Instant began,
        List<Ledger.Entry> entries,
        Evidence evidence,
        Sent sent,
        List<PastFault> struck,
        List<Violation> violations) {

    public Findings {
        entries = List.copyOf(entries);
        struck = List.copyOf(struck);
        violations = List.copyOf(violations);
    }

    public boolean isClean() {
        return violations.isEmpty();
    }
}
