package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Described;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The facts that a contract of release 9e1fd961 lacks: personal data, and all that {@link Unmodelled} finds. The check
 * cannot tell whether they have changed, so the contract stays valid until a person completes it.
 */
final class Unrecorded {

    private static final Logger log = LoggerFactory.getLogger(ContractFolder.class);

    private Unrecorded() {}

    /** Returns a sentence for each such fact of the current record. Empty if the accepted contract is complete. */
    static List<String> in(Contract accepted, Contract now) {
        if (accepted.described().isComplete()) return List.of();
        var described = now.described();
        var facts = unmodelled(described);
        described
                .definitions()
                .forEach((name, structure) -> structure.members().forEach((member, value) -> {
                    if (value.plain() != null) facts.add(name + "." + member + " is personal");
                }));
        return facts.stream()
                .map(fact -> fact + ": the contract " + accepted.version() + " does not record this. Compare by hand")
                .toList();
    }

    static boolean hasUnmodelled(Described described) {
        return !unmodelled(described).isEmpty();
    }

    private static List<String> unmodelled(Described described) {
        var facts = new ArrayList<String>();
        if (!described.unmodelled().isEmpty()) facts.add("the mapper has " + described.unmodelled());
        described.definitions().forEach((name, structure) -> {
            if (!structure.unmodelled().isEmpty()) facts.add(name + " has " + structure.unmodelled());
            structure.members().forEach((member, value) -> {
                if (!value.unmodelled().isEmpty()) facts.add(name + "." + member + " has " + value.unmodelled());
            });
        });
        return facts;
    }

    /** Logs that the check passed without these facts. */
    static void warnOf(Contract accepted, Contract now) {
        var facts = in(accepted, now);
        if (!facts.isEmpty())
            log.warn(
                    "contract of an earlier release is incomplete, type={} version={}: {}. If the record has not changed,"
                            + " run the test with -Dtidings.contracts=acknowledge",
                    now.type(),
                    now.version(),
                    String.join("; ", facts));
    }

    /**
     * Returns the accepted contract with the facts of the unchanged record.
     *
     * @return null if it is complete, or if a person must first confirm that the facts have not changed
     */
    static @Nullable Contract completed(Contract accepted, Contract now, boolean acknowledges) {
        if (accepted.described().isComplete()) return null;
        var facts = in(accepted, now);
        if (facts.isEmpty() || acknowledges)
            return now.acknowledging(Stream.concat(accepted.acknowledged().stream(), facts.stream())
                    .toList());
        warnOf(accepted, now);
        return null;
    }
}
