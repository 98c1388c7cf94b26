package dev.tidings.contracts;

/** Comparison of names across {@code camelCase} and {@code snake_case}. */
final class Spelling {

    private Spelling() {}

    static boolean isSameName(String one, String other) {
        return one.replace("_", "").equalsIgnoreCase(other.replace("_", ""));
    }
}
