package dev.tidings.contracts;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.contracts.Shape.Choice;
import dev.tidings.contracts.Shape.Described;
import dev.tidings.contracts.Shape.Fraction;
import dev.tidings.contracts.Shape.Member;
import dev.tidings.contracts.Shape.Opaque;
import dev.tidings.contracts.Shape.Part;
import dev.tidings.contracts.Shape.Reference;
import dev.tidings.contracts.Shape.Sequence;
import dev.tidings.contracts.Shape.Table;
import dev.tidings.contracts.Shape.Text;
import dev.tidings.contracts.Shape.Truth;
import dev.tidings.contracts.Shape.Variants;
import dev.tidings.contracts.Shape.Whole;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compatibility check: can a reader read every message of a writer? Callers compare a new writer with an old reader,
 * and an old writer with a new reader. Not thread-safe.
 */
final class Fit {

    /** The place of the data as a whole. */
    static final String ROOT = "";

    private final Described writer;
    private final Described reader;
    private final boolean hasKey;
    private final Set<Misfit> misfits = new LinkedHashSet<>();
    private final Set<String> losses = new LinkedHashSet<>();
    private final Set<Doubt> doubts = new LinkedHashSet<>();
    private final Set<String> differences = new HashSet<>();
    private final Set<List<String>> compared = new HashSet<>(); // types may refer to themselves
    private String place = ROOT;

    private Fit(Described writer, Described reader, boolean hasKey) {
        this.writer = writer;
        this.reader = reader;
        this.hasKey = hasKey;
    }

    /** @return an empty list if all messages of the writer fit */
    static List<Misfit> misfits(Described writer, Described reader) {
        return List.copyOf(of(writer, reader, false).misfits);
    }

    /** @return the places where the reader accepts a value but may lose a part of it, or where custom code decides */
    static List<String> losses(Described writer, Described reader) {
        return List.copyOf(of(writer, reader, false).losses);
    }

    /** @return an empty list if the writer's contract is incomplete, because nothing is known then */
    static List<Doubt> doubts(Described writer, Described reader) {
        return List.copyOf(of(writer, reader, false).doubts);
    }

    /**
     * Returns the parts of the writer's schema with a misfit: a {@linkplain #place member}, a definition that lacks a
     * member, or {@link #ROOT}. Each applies to all paths that lead to it.
     */
    static Set<String> differences(Described writer, Described reader, boolean hasKey) {
        return of(writer, reader, hasKey).differences;
    }

    static String place(Reference structure, String member) {
        return structure.definition() + "." + member;
    }

    /** @param hasKey whether the reader decrypts personal data */
    static Fit of(Described writer, Described reader, boolean hasKey) {
        var fit = new Fit(writer, reader, hasKey);
        fit.compareFacts("$", Doubt.Kind.UNMODELLED, writer.unmodelled(), reader.unmodelled());
        fit.compare("$", writer.root(), reader.root());
        return fit;
    }

    /** Returns the misfits that the other comparison does not have. */
    Set<Misfit> misfitsBeyond(Fit other) {
        return without(misfits, other.misfits);
    }

    /** Returns the doubts that the other comparison does not have. */
    Set<Doubt> doubtsBeyond(Fit other) {
        return without(doubts, other.doubts);
    }

    private void compare(String path, Part written, Part read) {
        if (written.nullable() && !read.nullable()) add(path, Rule.NULL_MEMBER, "null");
        compare(path, written.shape(), read.shape());
    }

    private void compare(String path, Shape written, Shape read) {
        switch (read) {
            case Opaque opaque -> {
                if (opaque.equals(written))
                    losses.add(path + " is read and written by code of the application: compare it by hand");
                else add(path, Rule.OPAQUE, "");
            }
            case Text text -> compareText(path, written, text);
            case Whole whole -> compareWhole(path, written, whole);
            case Fraction fraction -> compareFraction(path, written, fraction);
            case Truth truth -> require(written instanceof Truth, path, written);
            case Choice choice -> compareChoice(path, written, choice);
            case Sequence sequence -> compareSequence(path, written, sequence);
            case Table table -> compareTable(path, written, table);
            case Reference structure -> compareStructure(path, written, structure);
            case Variants variants -> compareVariants(path, written, variants);
        }
    }

    private void require(boolean sameType, String path, Shape written) {
        if (sameType) return;
        if (written instanceof Opaque) add(path, Rule.OPAQUE, "");
        else add(path, Rule.OTHER_TYPE, Example.of(written, writer));
    }

    private void compareText(String path, Shape written, Text read) {
        switch (written) {
            case Text(var format) when read.format().isEmpty() || format.equals(read.format()) -> {}
            case Choice choice when read.format().isEmpty() -> {}
            case Text text -> add(path, Rule.FREER_TEXT, Example.of(text, writer));
            case Choice choice -> add(path, Rule.FREER_TEXT, Example.of(choice, writer));
            default -> require(false, path, written);
        }
    }

    private void compareWhole(String path, Shape written, Whole read) {
        switch (written) {
            case Whole whole when whole.compareTo(read) <= 0 -> {}
            case Whole whole -> add(path, Rule.WIDER_NUMBER, Example.largest(whole));
            case Fraction fraction -> add(path, Rule.WIDER_NUMBER, "0.5");
            default -> require(false, path, written);
        }
    }

    /** Compares fractions. A fraction accepts whole numbers, too. */
    private void compareFraction(String path, Shape written, Fraction read) {
        switch (written) {
            case Whole whole
            when whole == Whole.UNBOUNDED && read != Fraction.DECIMAL ->
                add(path, Rule.WIDER_NUMBER, "1" + "0".repeat(400));
            case Whole whole -> {
                if (whole == Whole.INT64 && read != Fraction.DECIMAL)
                    losses.add(path + " loses digits of large numbers");
            }
            case Fraction fraction when fraction.compareTo(read) <= 0 -> {}
            case Fraction fraction -> add(path, Rule.WIDER_NUMBER, "1e400");
            default -> require(false, path, written);
        }
    }

    private void compareChoice(String path, Shape written, Choice read) {
        switch (written) {
            case Choice(var constants, var open) -> {
                if (read.open()) return;
                var unknown = new TreeSet<>(constants);
                unknown.removeAll(read.constants());
                for (var constant : unknown) add(path, Rule.UNKNOWN_CONSTANT, Example.text(constant));
            }
            case Text text -> {
                if (!read.open()) add(path, Rule.FREER_TEXT, Example.of(text, writer));
            }
            default -> require(false, path, written);
        }
    }

    private void compareSequence(String path, Shape written, Sequence read) {
        if (!(written instanceof Sequence other)) {
            require(false, path, written);
            return;
        }
        if (read.distinct() && !other.distinct()) losses.add(path + " loses elements that are equal");
        // Jackson reads a set of constants as an EnumSet, which refuses null.
        if (isEnumSet(read) && !isEnumSet(other) && other.element().nullable())
            add(path + "[]", Rule.NULL_MEMBER, "null");
        compare(path + "[]", other.element(), read.element());
    }

    private static boolean isEnumSet(Sequence sequence) {
        return sequence.distinct() && sequence.element().shape() instanceof Choice;
    }

    private void compareTable(String path, Shape written, Table read) {
        switch (written) {
            case Table other -> {
                compare(path + ".*", other.key(), read.key());
                compare(path + ".*", other.value(), read.value());
            }
            default -> require(false, path, written);
        }
    }

    private void compareStructure(String path, Shape written, Reference read) {
        if (!(written instanceof Reference other)) {
            require(false, path, written);
            return;
        }
        if (!compared.add(List.of(other.definition(), read.definition()))) return;
        var ours = writer.structure(other);
        var theirs = reader.structure(read);
        compareFacts(path, Doubt.Kind.UNMODELLED, ours.unmodelled(), theirs.unmodelled());
        var outer = place;
        theirs.members().forEach((name, member) -> {
            var names = new LinkedHashSet<>(List.of(name));
            names.addAll(member.aliases());
            if (!Collections.disjoint(names, ours.getters()))
                doubts.add(new Doubt(path + "." + name, Doubt.Kind.UNDECLARED));
            names.retainAll(ours.members().keySet());
            place = other.definition();
            if (names.isEmpty() && !member.part().nullable()) add(path + "." + name, Rule.MISSING_MEMBER, "");
            else if (names.isEmpty() && isRespelled(name, ours, theirs))
                doubts.add(new Doubt(path + "." + name, Doubt.Kind.RESPELLED));
            for (var each : names) {
                place = place(other, each);
                compareMember(path + "." + name, requireNonNull(ours.members().get(each)), member);
            }
        });
        place = outer;
    }

    /** A personal value comes encrypted if the reader has no key, or after an erasure. Otherwise it comes plain. */
    private static boolean isRespelled(String name, Shape.Structure written, Shape.Structure read) {
        return written.members().keySet().stream()
                .anyMatch(each ->
                        Spelling.isSameName(each, name) && !read.members().containsKey(each));
    }

    private void compareMember(String path, Member written, Member read) {
        boolean isOpaque =
                written.part().shape() instanceof Opaque && read.part().shape() instanceof Opaque;
        compareFacts(
                path, isOpaque ? Doubt.Kind.OPAQUE : Doubt.Kind.UNMODELLED, written.unmodelled(), read.unmodelled());
        var readPlain = requireNonNullElse(read.plain(), read.part());
        compare(path, written.part(), written.isPersonal() ? read.part() : readPlain);
        var plain = written.plain();
        if (plain == null) return;
        if (!read.isPersonal()) doubts.add(new Doubt(path, Doubt.Kind.ENCRYPTED));
        if (read.plain() != null || (hasKey && !read.isPersonal())) compare(path, plain, readPlain);
    }

    private void compareFacts(String path, Doubt.Kind kind, Set<String> written, Set<String> read) {
        if (writer.isComplete() && !written.equals(read))
            doubts.add(new Doubt(path, kind, without(written, read), without(read, written)));
    }

    private static <T> Set<T> without(Set<T> all, Set<T> others) {
        var rest = new LinkedHashSet<>(all);
        rest.removeAll(others);
        return rest;
    }

    private void compareVariants(String path, Shape written, Variants read) {
        if (!(written instanceof Variants other)) {
            require(false, path, written);
            return;
        }
        if (!other.discriminator().equals(read.discriminator())) {
            add(path, Rule.OTHER_DISCRIMINATOR, Example.text(other.discriminator()));
            return;
        }
        other.byName().forEach((name, structure) -> {
            var known = read.byName().get(name);
            var reading = known == null ? read.fallback() : known;
            if (reading == null) add(path, Rule.UNKNOWN_SUBTYPE, Example.text(name));
            else compareStructure(path + "<" + name + ">", structure, reading);
        });
    }

    private void add(String path, Rule rule, String example) {
        misfits.add(new Misfit(path, rule, example));
        differences.add(place);
    }
}
