package dev.tidings.contracts;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The texts of problems: the change, the services that it breaks, and the remedy. */
final class Report {

    private Report() {}

    /** Reports that old readers cannot read new messages. The type needs a new name. */
    static String major(Contract now, Verdict verdict) {
        var remedies = verdict.forOldReaders().stream()
                .map(misfit -> "→ " + misfit.rule().remedy() + "\n")
                .distinct()
                .collect(Collectors.joining());
        return now.type() + ": subscribers cannot read new messages any more.\n"
                + lines(verdict.forOldReaders())
                + lines(verdict.warnings())
                + remedies
                + "→ Leave the type as it is, and publish " + nextName(now) + " beside it.\n"
                + "→ Or accept the change with -Dtidings.contracts=acknowledge, if it affects no subscriber.";
    }

    /** Reports that a value may be lost, though both sides can read each other's messages. */
    static String doubtful(Contract now, Verdict verdict) {
        return now.type() + " " + now.version() + " may lose data.\n" + lines(verdict.warnings())
                + "→ If that is intended, accept the change with -Dtidings.contracts=acknowledge.";
    }

    /** Reports a new event without focus, because many subscribers would come to depend on it. */
    static String unfocused(Contract now, List<String> doubts) {
        return now.type() + " is not focused.\n" + lines(doubts)
                + "→ If that is intended, accept it with -Dtidings.contracts=acknowledge.";
    }

    /** Reports that the change needs a higher version. */
    static String version(Contract now, Contract latest, Version least, Verdict verdict) {
        var upcaster = verdict.change() == Change.MINOR_WITH_UPCASTER
                ? " Old messages may still wait in queues and stores: add an upcaster from " + latest.version() + "."
                : "";
        var says = latest.version().equals(now.version()) ? "is still " : "is only ";
        return now.type() + " has changed since " + latest.version() + ", but its version " + says + now.version()
                + ".\n"
                + lines(verdict.forNewReaders()) + lines(verdict.warnings()) + "→ Set its version to " + least + "."
                + upcaster;
    }

    /** Reports a contract without a record. */
    static String gone(Contract accepted) {
        return accepted.type()
                + " has an accepted contract but no record, so its subscribers would wait forever. If nobody"
                + " needs it any more, delete its contracts.";
    }

    /** Reports that this service's record has another route than the contract. */
    static String way(Contract ours, Contract theirs) {
        return ours.type() + " goes to " + theirs.exchange() + ":" + theirs.routingKey() + " as " + theirs.kind()
                + ", but this service's record says " + ours.exchange() + ":" + ours.routingKey() + " as " + ours.kind()
                + ".";
    }

    /** Reports that the subscriber's queue does not get the messages. */
    static String notBound(Contract published, Contract reader) {
        return "it waits at " + reader.exchange() + ":" + reader.routingKey() + ", and the messages go to "
                + published.exchange() + ":" + published.routingKey();
    }

    /** Reports that this service's record does not fit the contract. */
    static String use(Contract ours, Contract theirs, boolean isSent, List<Misfit> misfits) {
        var what = isSent ? " cannot be sent as this service writes it" : " cannot be read by this service";
        return theirs.type() + " " + theirs.version() + what + ".\n" + lines(misfits)
                + "→ Change this service's record of " + ours.type() + ", or ask the owner of the type.";
    }

    /** Reports that this service's record fits the schema, and still may not get or give the values. */
    static String doubtfulUse(Contract ours, Contract theirs, List<Doubt> doubts) {
        var version = Version.of(ours.version()).compareTo(Version.of(theirs.version())) < 0
                ? " If the record is right as it is, set its version to " + theirs.version() + "."
                : "";
        return theirs.type() + " " + theirs.version() + " may lose data between this service and its owner.\n"
                + lines(doubts) + "→ Change this service's record of " + ours.type() + "." + version;
    }

    /**
     * Reports old messages that the record and its upcasters refuse.
     *
     * @param refusals the reasons, by the value that the message has
     * @param never the file in which a person lists values that no message has
     */
    static String unreadable(Contract accepted, Map<String, String> refusals, Path samples, Path never) {
        var findings = refusals.entrySet().stream()
                .map(refusal -> refusal.getKey() + "\n    " + refusal.getValue())
                .toList();
        return "Messages of " + accepted.type() + " " + accepted.version()
                + " may still wait, and this record cannot read some of them.\n" + lines(findings)
                + "→ Add an upcaster from " + accepted.version() + ", or complete it.\n"
                + "→ If the record refuses only an invented value, add a sample with a real one to " + samples + ".\n"
                + "→ If no message has such a value, copy its line with $ to " + never + ".";
    }

    private static String lines(List<?> findings) {
        return findings.stream().map(each -> "  " + each + "\n").collect(Collectors.joining());
    }

    private static String nextName(Contract now) {
        int major = Version.of(now.version()).major();
        var name = major == 1 ? now.type() : now.type().substring(0, now.type().lastIndexOf('.'));
        return name + ".v" + (major + 1);
    }
}
