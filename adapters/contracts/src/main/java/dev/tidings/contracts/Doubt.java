package dev.tidings.contracts;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A place where the schemas may fit, and a reader still may not get the value.
 *
 * @param written the unmodelled facts that only the writer has
 * @param read the unmodelled facts that only the reader has
 */
record Doubt(String path, Kind kind, Set<String> written, Set<String> read) {

    enum Kind {
        /** The writer encrypts the value, and the reader does not expect that. */
        ENCRYPTED,
        /** A getter writes a member that the reader reads. */
        UNDECLARED,
        /** The writer spells the name of an optional member in a way that the reader does not read. */
        RESPELLED,
        /** Writer and reader differ in an annotation or a setting. */
        UNMODELLED,
        /** As {@link #UNMODELLED}, for a value whose form is unknown on both sides. */
        OPAQUE
    }

    Doubt(String path, Kind kind) {
        this(path, kind, Set.of(), Set.of());
    }

    /**
     * Returns the doubts that are new to a reader. A reader accepts the doubts of the version that it names.
     *
     * @param accepted versions of the type, the latest last
     */
    static List<Doubt> newTo(Contract reader, Contract published, List<Contract> accepted) {
        var doubts = Fit.doubts(published.described(), reader.described());
        // Another spelling loses the value in each version.
        if (Version.of(published.version()).compareTo(Version.of(reader.version())) <= 0)
            return doubts.stream()
                    .filter(doubt -> doubt.kind() == Kind.RESPELLED)
                    .toList();
        var known = knownTo(reader, accepted, each -> Fit.doubts(each.described(), reader.described()));
        return doubts.stream()
                .filter(doubt -> doubt.kind() == Kind.RESPELLED || !known.contains(doubt))
                .toList();
    }

    /**
     * Returns the doubts about a command: what the sender does on its own, and what the owner has changed since the
     * version that the sender names.
     *
     * @param accepted versions of the type, the latest last
     */
    static List<Doubt> ofSender(Contract sender, List<Contract> accepted) {
        var owner = accepted.getLast().described();
        if (!owner.isComplete()) return List.of();
        var known = knownTo(sender, accepted, each -> Fit.doubts(sender.described(), each.described()));
        return Fit.doubts(sender.described(), owner).stream()
                .filter(doubt -> doubt.isCausedByWriter() || !known.contains(doubt))
                .toList();
    }

    private static List<Doubt> knownTo(Contract user, List<Contract> accepted, Function<Contract, List<Doubt>> doubts) {
        var named = Version.of(user.version());
        return accepted.stream()
                .filter(each -> Version.of(each.version()).compareTo(named) <= 0)
                .reduce((earlier, later) -> later)
                .map(doubts)
                .orElse(List.of());
    }

    private boolean isCausedByWriter() {
        return switch (kind) {
            case ENCRYPTED, UNDECLARED, RESPELLED -> true;
            case UNMODELLED -> written.stream().anyMatch(fact -> !fact.startsWith(Unmodelled.READ));
            case OPAQUE -> false;
        };
    }

    @Override
    public String toString() {
        return path + ": "
                + switch (kind) {
                    case ENCRYPTED -> "it is personal, so a subscriber without the key reads it as erased";
                    case UNDECLARED -> "a getter writes it, and the contract does not know its form";
                    case RESPELLED ->
                        "the writer spells its name differently, so the reader gets null. Let the reader read both"
                                + " spellings, with tidings.member-names or MemberNames";
                    case UNMODELLED, OPAQUE ->
                        "the check cannot judge this difference" + side("writer", written) + side("reader", read);
                };
    }

    private static String side(String name, Set<String> facts) {
        return facts.isEmpty() ? "" : ". Only the " + name + " has: " + String.join("; ", new TreeSet<>(facts));
    }
}
