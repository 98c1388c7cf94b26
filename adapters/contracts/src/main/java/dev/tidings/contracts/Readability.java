package dev.tidings.contracts;

import java.util.List;

/** A subscriber's ability to read the messages of a contract. */
public sealed interface Readability {

    /** It can read all messages. */
    record Fine() implements Readability {}

    /**
     * It cannot read some messages, or does not get them.
     *
     * @param why the reasons, at least one
     */
    record Breaks(List<String> why) implements Readability {

        public Breaks {
            why = List.copyOf(why);
        }
    }

    /** It is unknown. */
    record Unknown(String why) implements Readability {}

    /**
     * Compares a contract with the announcement of a subscriber.
     *
     * @param published the contract of the messages
     * @param announced a text of {@link RecordContracts}
     */
    static Readability of(Contract published, String announced) {
        return of(published, announced, List.of());
    }

    /**
     * Compares a contract with the announcement of a subscriber that may know an earlier version. Personal data breaks
     * the subscriber only if it was not personal in that version.
     *
     * @param accepted all versions of the type, from {@link ContractFolder#versions}
     */
    static Readability of(Contract published, String announced, List<Contract> accepted) {
        if (announced.isEmpty())
            return new Unknown("not checked: it reads the type without a contract, as with a codec or an own class");
        var reader = Contract.announced(announced);
        return reader == null
                ? new Unknown("this tool cannot read what the subscriber announced")
                : of(published, reader, accepted);
    }

    /** Compares the contract of the messages with that of their reader. */
    static Readability of(Contract published, Contract reader) {
        return of(published, reader, List.of());
    }

    private static Readability of(Contract published, Contract reader, List<Contract> accepted) {
        if (!published.takesSameWayAs(reader)) return new Breaks(List.of(Report.notBound(published, reader)));
        if (BinaryForm.hasCodec(published) || BinaryForm.hasCodec(reader))
            return new Unknown("not checked: the body belongs to a codec");
        var misfits = Fit.misfits(published.described(), reader.described());
        if (misfits.isEmpty()) return beyondSchema(published, reader, accepted);
        return Version.of(published.version()).compareTo(Version.of(reader.version())) < 0
                ? new Unknown("it reads " + reader.version() + ", and may have an upcaster: " + misfits.getFirst())
                : new Breaks(misfits.stream().map(Misfit::toString).toList());
    }

    private static Readability beyondSchema(Contract published, Contract reader, List<Contract> accepted) {
        var fresh = Doubt.newTo(reader, published, accepted);
        var erased = fresh.stream()
                .filter(doubt -> doubt.kind() == Doubt.Kind.ENCRYPTED || doubt.kind() == Doubt.Kind.RESPELLED)
                .map(Doubt::toString)
                .toList();
        if (!erased.isEmpty()) return new Breaks(erased);
        var described = reader.described();
        var doubts = described.isComplete() ? Fit.doubts(published.described(), described) : fresh;
        return doubts.stream()
                .filter(doubt -> doubt.kind() != Doubt.Kind.ENCRYPTED)
                .<Readability>map(doubt -> new Unknown(doubt.toString()))
                .findFirst()
                .orElseGet(Fine::new);
    }
}
