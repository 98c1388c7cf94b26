package dev.tidings.internal.text;

import java.util.function.UnaryOperator;

/** Finds Spring's placeholders and expressions, which a broker would take literally. */
public final class Placeholders {

    private Placeholders() {}

    public static boolean areIn(String name) {
        return name.contains("${") || name.contains("#{");
    }

    /** Returns a resolver that throws an {@link IllegalArgumentException} if this one leaves something. */
    public static UnaryOperator<String> requiringAll(UnaryOperator<String> resolver) {
        return name -> {
            var resolved = areIn(name) ? resolver.apply(name) : name;
            if (!areIn(resolved)) return resolved;
            throw new IllegalArgumentException(resolved
                    + ". Spring resolves ${…}, but not #{…}. Plain Java needs Tidings.builder().placeholders(…)");
        };
    }
}
