package dev.tidings.torture.change;

import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.ledger.Violation.Check;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the effects of a service with what its versions promise. It knows nothing of Tidings. A phase lasts from one
 * settled state to the next. Not thread-safe.
 */
final class ChangeJudge {

    /** The versions that have run in this phase. */
    private final List<Version> versions = new ArrayList<>();

    /** By type: the first event that must take effect. Removing the handler does not end this duty. */
    private final Map<Integer, Integer> owedFrom = new TreeMap<>();

    private final boolean ordersAcrossTopics;
    private int phaseFrom;

    ChangeJudge(boolean ordersAcrossTopics) {
        this.ordersAcrossTopics = ordersAcrossTopics;
    }

    /** @param next the first event after the start */
    void started(Version version, int next) {
        versions.add(version);
        for (int type = 0; type < Event.TYPES.size(); type++)
            if (version.handles(type)) owedFrom.putIfAbsent(type, next);
    }

    /** Returns the last version of this phase that passes a test. */
    Optional<Version> last(Predicate<Version> test) {
        return versions.reversed().stream().filter(test).findFirst();
    }

    /** Returns the types that a queue still owes, although the current version has no handler for them. */
    List<Integer> orphansOf(String queue, Version current) {
        return versions.stream()
                .flatMap(each -> each.queues().stream())
                .filter(each -> each.name().equals(queue))
                .flatMap(each -> each.types().stream())
                .filter(type -> owedFrom.containsKey(type) && !current.handles(type))
                .distinct()
                .toList();
    }

    /** An operator has confirmed that nobody needs these events. */
    void giveUp(List<Integer> types) {
        types.forEach(owedFrom::remove);
    }

    /** Begins the next phase. All events before {@code until} have been judged. */
    void settled(Version current, int until) {
        versions.clear();
        versions.add(current);
        phaseFrom = until;
    }

    /** @param effects the numbers of all events that took effect, in that order */
    List<Violation> judge(List<Integer> effects, int until) {
        var seen = new HashSet<Integer>();
        var twice = new ArrayList<Integer>();
        var owed = new ArrayList<Integer>();
        var overtaken = new ArrayList<String>();
        for (int number : effects) {
            if (!seen.add(number)) twice.add(number);
            else if (isOwed(number)) {
                for (int other : owed) if (mustPrecede(number, other)) overtaken.add(number + " after " + other);
                owed.add(number);
            }
        }
        var lost = IntStream.range(phaseFrom, until)
                .filter(each -> isOwed(each) && !seen.contains(each))
                .boxed()
                .toList();
        return Stream.of(found(Check.TWICE, twice), found(Check.ORDER, overtaken), found(Check.LOST, lost))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Each event that is booked must have one mail. A mailer may outlast the handler, or be ahead of it. */
    List<Violation> judgeMails(List<Integer> effects, List<Integer> mails) {
        var mailed = new HashSet<Integer>();
        var twice = mails.stream().filter(number -> !mailed.add(number)).toList();
        var lost = effects.stream()
                .filter(number ->
                        Event.typeOf(number) < Event.PLAIN_TYPES && isOwed(number) && !mailed.contains(number))
                .toList();
        return Stream.of(found(Check.TWICE, twice), found(Check.LOST, lost))
                .flatMap(Optional::stream)
                .map(each -> new Violation(each.check(), "mails: " + each.what()))
                .toList();
    }

    private boolean isOwed(int number) {
        return number >= phaseFrom && number >= owedFrom.getOrDefault(Event.typeOf(number), Integer.MAX_VALUE);
    }

    /** Order is promised if each version that handles both events has them in one ordered queue. */
    private boolean mustPrecede(int number, int other) {
        if (number > other || Event.accountOf(number) != Event.accountOf(other)) return false;
        int type = Event.typeOf(number);
        int otherType = Event.typeOf(other);
        // The parts of a split handler are at different events, so a rollback merges two queues.
        if (versions.stream().map(Version::mailer).distinct().count() > 1
                && versions.getLast().mailer() == null) return false;
        if (!ordersAcrossTopics && Event.topicOf(type) != Event.topicOf(otherType)) return false;

        return versions.stream()
                .filter(each -> each.handles(type) && each.handles(otherType))
                .allMatch(each -> each.queueOf(type)
                        .filter(queue -> queue.ordered() && queue.types().contains(otherType))
                        .isPresent());
    }

    private static Optional<Violation> found(Check check, List<?> cases) {
        if (cases.isEmpty()) return Optional.empty();
        return Optional.of(new Violation(
                check, cases.size() + ", such as " + cases.stream().limit(8).toList()));
    }
}
