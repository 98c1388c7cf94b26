package dev.tidings.torture.ledger;

import static java.util.stream.Collectors.groupingBy;

import dev.tidings.torture.ledger.Ledger.Entry;
import dev.tidings.torture.ledger.Violation.Check;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the ledger with the evidence. A pure function. */
public final class Judge {

    /** A crash repeats an attempt. Only a loop repeats it more often than this. */
    private static final int MOST_TRIES = 20;

    private final List<Entry> entries;
    private final Evidence evidence;
    private final Map<String, Entry> byId = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();

    private Judge(List<Entry> entries, Evidence evidence) {
        this.entries = entries;
        this.evidence = evidence;
        entries.forEach(entry -> byId.put(entry.transfer().id(), entry));
    }

    /**
     * @param money initial sum of all accounts
     * @param hops the hops that the run has
     */
    public static List<Violation> judge(List<Entry> entries, Evidence evidence, long money, Set<Hop> hops) {
        var judge = new Judge(entries, evidence);
        judge.effects(hops);
        judge.order();
        judge.money(money);
        judge.deadLetters();
        judge.leftOvers();
        judge.waste();
        return List.copyOf(judge.violations);
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation would need another dependency
    private void found(Check check, String what, Object... values) {
        violations.add(new Violation(check, String.format(what, values)));
    }

    /**
     * Expects each effect once for an acknowledged transfer, all or none for an unknown one, and none for any other.
     */
    private void effects(Set<Hop> hops) {
        var counts = new HashMap<String, Map<Hop, Integer>>();
        for (var effect : evidence.effects())
            counts.computeIfAbsent(effect.id(), id -> new HashMap<>()).merge(effect.hop(), 1, Integer::sum);
        counts.keySet().stream()
                .filter(id -> !byId.containsKey(id))
                .forEach(id -> found(Check.OUT_OF_NOWHERE, "%s has effects and was never sent", id));
        for (var entry : entries)
            effectsOf(entry, counts.getOrDefault(entry.transfer().id(), Map.of()), hops);
    }

    private void effectsOf(Entry entry, Map<Hop, Integer> counts, Set<Hop> hops) {
        var transfer = entry.transfer();
        var answer = entry.answer().orElse(Answer.UNKNOWN);
        boolean accepted =
                answer == Answer.ACKNOWLEDGED || (answer == Answer.UNKNOWN && counts.containsKey(Hop.ACCEPTED));
        for (var hop : Hop.values()) {
            int wanted = accepted && hops.contains(hop) ? hop.expected(transfer.trouble()) : 0;
            int there = counts.getOrDefault(hop, 0);
            if (there < wanted)
                found(Check.LOST, "%s (%s, %s) is not %s", transfer.id(), answer, transfer.trouble(), hop.word());
            else if (there > 1) found(Check.TWICE, "%s is %s %d times", transfer.id(), hop.word(), there);
            else if (there > wanted)
                found(Check.OUT_OF_NOWHERE, "%s (%s, %s) is %s", transfer.id(), answer, transfer.trouble(), hop.word());
        }
    }

    /**
     * Checks that the effects of an account have the order of their commits. Only the first of repeated effects counts.
     */
    private void order() {
        for (var hop : Hop.values()) {
            if (!hop.isOrdered()) continue;
            var byAccount = evidence.effects().stream()
                    .filter(effect -> effect.hop() == hop)
                    .sorted(Comparator.comparingLong(Effect::version))
                    .collect(groupingBy(Effect::account));
            byAccount.forEach((account, effects) -> orderOf(hop, account, effects));
        }
    }

    private void orderOf(Hop hop, String account, List<Effect> effects) {
        long highest = 0;
        long version = 0;
        Set<String> seen = new HashSet<>();
        for (var effect : effects) {
            if (effect.version() == version)
                found(Check.ORDER, "%s has version %d of %s twice", account, version, hop.word());
            version = effect.version();
            if (!seen.add(effect.id())) continue;
            if (effect.sequence() < highest)
                found(Check.ORDER, "%s: %d was %s after %d", account, effect.sequence(), hop.word(), highest);
            highest = Math.max(highest, effect.sequence());
        }
    }

    /** Checks that no money is missing, except for accepted transfers that were given up. */
    private void money(long before) {
        long givenUp = 0;
        for (var effect : evidence.effects()) {
            var entry = byId.get(effect.id());
            if (effect.hop() == Hop.ACCEPTED
                    && entry != null
                    && entry.transfer().trouble().isGivenUp()) givenUp += effect.amount();
        }
        if (evidence.money() + givenUp != before)
            found(Check.MONEY, "%d before, %d now and %d given up", before, evidence.money(), givenUp);
    }

    /** Expects one discarded dead letter for each accepted transfer that cannot be booked. */
    private void deadLetters() {
        var discarded = new HashMap<String, Integer>();
        for (var row : evidence.remains().unhandled())
            if (row.state().equals("DISCARDED")) discarded.merge(row.transfer(), 1, Integer::sum);
        for (var effect : evidence.effects()) {
            var entry = byId.get(effect.id());
            if (effect.hop() != Hop.ACCEPTED || entry == null) continue;
            int wanted = entry.transfer().trouble().isGivenUp() ? 1 : 0;
            int there = discarded.getOrDefault(effect.id(), 0);
            if (there != wanted)
                found(
                        Check.DEAD_LETTER,
                        "%s (%s) was discarded %d times",
                        effect.id(),
                        entry.transfer().trouble(),
                        there);
        }
    }

    private void leftOvers() {
        evidence.remains().outbox().forEach(row -> found(Check.LEFT_OVER, "in an outbox: %s", row));
        evidence.remains().unhandled().stream()
                .filter(row -> !row.state().equals("DISCARDED"))
                .forEach(row -> found(Check.LEFT_OVER, "unhandled: %s", row));
        evidence.remains().queues().forEach((queue, messages) -> {
            if (messages > 0) found(Check.LEFT_OVER, "%d messages in %s", messages, queue);
        });
    }

    private void waste() {
        evidence.tries().forEach((id, tries) -> {
            if (tries > MOST_TRIES) found(Check.WASTE, "%s was begun %d times", id, tries);
        });
    }
}
