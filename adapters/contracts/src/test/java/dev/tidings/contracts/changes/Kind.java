package dev.tidings.contracts.changes;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A Java type in a message. It shares no code with the check's own model. Equal kinds become one class. */
sealed interface Kind {

    List<String> SCALARS = List.of(
            "String",
            "String",
            "String",
            "Long",
            "Long",
            "Integer",
            "Short",
            "Double",
            "Float",
            "BigDecimal",
            "BigInteger",
            "Boolean",
            "UUID",
            "Instant",
            "OffsetDateTime",
            "LocalDate",
            "Year");

    record Scalar(String name) implements Kind {

        static final Scalar TEXT = new Scalar("String");
    }

    /** @param isOpen whether the first constant stands for unknown ones */
    record Constants(List<String> names, boolean isOpen) implements Kind {}

    record Many(String container, Kind element, boolean hasNulls) implements Kind {}

    record Keyed(Kind key, Kind value) implements Kind {}

    /** A record. Its source also has the component {@code id}, which names the person of personal data. */
    record Struct(List<Field> fields, String annotation) implements Kind {}

    /** A sealed interface. The name of a subtype on the wire is its index. */
    record OneOf(List<Struct> subtypes) implements Kind {}

    record Field(String name, Kind kind, boolean isNullable, boolean isPersonal, String annotation) {

        public Field {
            isNullable |= isPersonal && !kind.equals(Scalar.TEXT);
        }

        Field with(Kind other) {
            return new Field(name, other, isNullable, isPersonal, annotation);
        }
    }

    static <T> T pick(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    static Struct struct(Random random, int depth) {
        var fields = new ArrayList<Field>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            boolean isTwin = !fields.isEmpty() && random.nextInt(5) == 0;
            var kind = isTwin ? fields.getLast().kind() : any(random, depth);
            fields.add(new Field("f" + i, kind, random.nextInt(3) == 0, random.nextInt(6) == 0, ""));
        }
        return new Struct(fields, "");
    }

    static Kind any(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 10)) {
            case 0, 1, 2 -> new Scalar(pick(SCALARS, random));
            case 3 -> constants(random);
            case 4, 5 -> new Many("List", any(random, depth - 1), random.nextBoolean());
            case 6 ->
                new Keyed(
                        pick(List.of(Scalar.TEXT, new Scalar("Long"), constants(random)), random),
                        any(random, depth - 1));
            case 7 -> new OneOf(List.of(struct(random, depth - 1), struct(random, 0)));
            default -> struct(random, depth - 1);
        };
    }

    private static Kind constants(Random random) {
        return new Constants(List.of("BASIC", "GOLD", "TRIAL"), random.nextInt(4) == 0);
    }
}
