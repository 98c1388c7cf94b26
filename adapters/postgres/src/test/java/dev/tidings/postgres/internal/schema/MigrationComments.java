package dev.tidings.postgres.internal.schema;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The comments above the definitions in the migrations, which PostgreSQL does not keep. The newest one wins. */
final class MigrationComments {

    /** Groups: the comment, the kind, the name, and the first word in parentheses. */
    private static final Pattern DEFINITION =
            Pattern.compile("(?m)((?:^--.*\\n)*)^create (?:or replace |unique )?(\\w+) (\\w+)(?:\\(\\s*(\\w*))?");

    private static final Pattern COLUMN = Pattern.compile("(?m)((?:^ +--.*\\n)+)^ +(\\w+)");

    private final Map<String, String> byName = new HashMap<>();

    MigrationComments(String script) {
        for (var found = DEFINITION.matcher(script); found.find(); ) {
            var name = found.group(3) + (found.group(4) == null ? "" : "(" + found.group(4));
            if (!found.group(1).isEmpty()) byName.put(name, found.group(1));
            if (found.group(2).equals("table") && script.startsWith(" (", found.end()))
                COLUMN.matcher(script.substring(found.end(), script.indexOf("\n)", found.end())))
                        .results()
                        .forEach(column -> byName.put(name + "." + column.group(2), column.group(1)));
        }
    }

    /**
     * Returns whole lines, or an empty text.
     *
     * @param name such as {@code saga}, {@code saga.key}, or {@code saga_find(of_id} with the first parameter
     */
    String above(String name) {
        return byName.getOrDefault(name, "");
    }
}
