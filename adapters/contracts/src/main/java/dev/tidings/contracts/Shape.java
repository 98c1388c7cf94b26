package dev.tidings.contracts;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The form of one value on the wire, as Jackson writes and reads it. Immutable. */
sealed interface Shape {

    /**
     * A JSON string.
     *
     * @param format the format that Jackson requires; empty for any text
     */
    record Text(String format) implements Shape {

        static final Text ANY = new Text("");

        /** Personal data of another type than text. */
        static final Text ENCRYPTED = new Text("personal");
    }

    /** A JSON number without a fraction. */
    enum Whole implements Shape {
        INT8,
        INT16,
        INT32,
        INT64,
        UNBOUNDED
    }

    /** A JSON number. */
    enum Fraction implements Shape {
        FLOAT,
        DOUBLE,
        DECIMAL
    }

    enum Truth implements Shape {
        BOOLEAN
    }

    /**
     * One of several texts.
     *
     * @param open whether the reader has a constant for unknown texts
     */
    record Choice(Set<String> constants, boolean open) implements Shape {

        public Choice {
            constants = Set.copyOf(constants);
        }
    }

    /**
     * A JSON array.
     *
     * @param distinct whether the reader drops equal elements
     */
    record Sequence(Part element, boolean distinct) implements Shape {}

    /** A JSON object with any names. */
    record Table(Shape key, Part value) implements Shape {}

    /** A JSON object with members. It refers to its definition by name, so that types may be recursive. */
    record Reference(String definition) implements Shape {}

    /**
     * One of several objects. The member {@code discriminator} says which.
     *
     * @param fallback the reader's class for unknown names; null if there is none
     */
    record Variants(
            String discriminator,
            SequencedMap<String, Reference> byName,
            @Nullable Reference fallback) implements Shape {

        public Variants {
            byName = new LinkedHashMap<>(byName);
        }
    }

    /** A value that custom code of the application reads and writes. Its form is unknown. */
    record Opaque(String type) implements Shape {}

    /** A value that may be null. */
    record Part(Shape shape, boolean nullable) {}

    /**
     * A member of an object.
     *
     * @param part the value as a reader without a key sees it
     * @param aliases other names under which it is read
     * @param plain a personal value before its encryption; null for other members
     * @param unmodelled see {@link Unmodelled}
     */
    record Member(
            Part part,
            SequencedSet<String> aliases,
            @Nullable Part plain,
            Set<String> unmodelled) {

        boolean isPersonal() {
            return plain != null || part.shape().equals(Text.ENCRYPTED);
        }
    }

    /**
     * A JSON object.
     *
     * @param getters the names of members that are written and not read
     */
    record Structure(SequencedMap<String, Member> members, Set<String> getters, Set<String> unmodelled) {}

    /**
     * A value and the objects that it refers to.
     *
     * @param isComplete false for a contract of release 9e1fd961, which has no plain values, getters or unmodelled facts
     * @param unmodelled the settings of the mapper
     */
    record Described(Shape root, Map<String, Structure> definitions, boolean isComplete, Set<String> unmodelled) {

        Structure structure(Reference reference) {
            var structure = definitions.get(reference.definition());
            if (structure == null)
                throw new IllegalArgumentException("there is no definition " + reference.definition());
            return structure;
        }
    }
}
