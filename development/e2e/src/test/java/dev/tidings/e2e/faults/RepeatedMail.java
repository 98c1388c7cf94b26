package dev.tidings.e2e.faults;

import dev.tidings.e2e.faults.MailSink.Receipt;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A mail that arrived again, which can happen because sending is not part of the transaction.
 *
 * @param fault null if no fault explains it
 */
record RepeatedMail(Receipt first, Receipt copy, @Nullable Fault fault, Reason reason) {

    /** Longest time between sending a mail and the commit of its transaction. */
    private static final Duration LONGEST_TRANSACTION = Duration.ofSeconds(10);

    enum Reason {
        CUT_OFF("a part died between the mail and the commit"),
        TWO_AT_ONCE("its event was published again, and both copies were handled at the same time"),
        NO_COMMIT("the commit failed while the part came back"),
        NONE("no fault explains it");

        private final String sentence;

        Reason(String sentence) {
            this.sentence = sentence;
        }

        @Override
        public String toString() {
            return sentence;
        }
    }

    /**
     * Returns the repeated copies in the order of their arrival.
     *
     * @param publishedAgain ids of events that were published more than once
     */
    static List<RepeatedMail> among(
            Map<String, List<Receipt>> receipts, List<Fault> faults, Set<String> publishedAgain) {
        return receipts.values().stream()
                .flatMap(copies -> copies.stream()
                        .skip(1)
                        .map(copy ->
                                explained(copies.getFirst(), copy, faults, publishedAgain.contains(copy.eventId()))))
                .sorted(Comparator.comparing(repeated -> repeated.copy().at()))
                .toList();
    }

    /** A fault explains a copy if the first mail's transaction was open at the kill, or began before the recovery. */
    private static RepeatedMail explained(Receipt first, Receipt copy, List<Fault> faults, boolean publishedAgain) {
        return faults.stream()
                .filter(fault -> fault.target().cutsMailsOff() || publishedAgain)
                .filter(fault -> first.at().isAfter(fault.killed().minus(LONGEST_TRANSACTION)))
                .filter(fault -> first.at().isBefore(fault.returned()))
                .filter(fault -> copy.at().isAfter(fault.killed()))
                .findFirst()
                .map(fault -> new RepeatedMail(first, copy, fault, reason(first, fault, publishedAgain)))
                .orElse(new RepeatedMail(first, copy, null, Reason.NONE));
    }

    private static Reason reason(Receipt first, Fault fault, boolean publishedAgain) {
        if (fault.target().cutsMailsOff() && first.at().isBefore(fault.started())) return Reason.CUT_OFF;
        return publishedAgain ? Reason.TWO_AT_ONCE : Reason.NO_COMMIT;
    }

    @Override
    public String toString() {
        if (fault == null)
            return "%s, first by %s at %s, again by %s at %s"
                    .formatted(first.recipient(), first.sender(), first.at(), copy.sender(), copy.at());
        return "%-30s %-15s %+7.3f s  %-15s %+7.3f s  %d %s: %s"
                .formatted(
                        first.recipient(),
                        first.sender(),
                        Fault.seconds(Duration.between(fault.killed(), first.at())),
                        copy.sender(),
                        Fault.seconds(Duration.between(fault.killed(), copy.at())),
                        fault.number(),
                        fault.target(),
                        reason);
    }
}
