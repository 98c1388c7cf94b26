package dev.tidings.e2e.repository;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The {@link TypeFacts} of a module by type name, and the rule that compares them with those of a later version. */
record ApiPromises(Map<String, Set<String>> types) {

    private static final String INDENT = "    ";

    static ApiPromises of(List<Class<?>> classes) {
        var types = new TreeMap<String, Set<String>>();
        for (var type : classes) types.put(type.getName(), TypeFacts.of(type));
        return new ApiPromises(types);
    }

    static ApiPromises parse(List<String> lines) {
        var types = new TreeMap<String, Set<String>>();
        Set<String> facts = new TreeSet<>();
        for (var line : lines) {
            if (line.startsWith(INDENT)) facts.add(line.strip());
            else facts = types.computeIfAbsent(line, type -> new TreeSet<>());
        }
        return new ApiPromises(types);
    }

    /** Returns a line for each type, with its facts below it. */
    List<String> lines() {
        var lines = new ArrayList<String>();
        types.forEach((type, facts) -> {
            lines.add(type);
            facts.forEach(fact -> lines.add(INDENT + fact));
        });
        return lines;
    }

    /** Returns a line for each break. A type may offer more and require less than before, never the opposite. */
    List<String> brokenBy(ApiPromises later) {
        var breaks = new ArrayList<String>();
        types.forEach((type, before) -> {
            var after = later.types.get(type);
            if (after == null) {
                breaks.add(type + " is gone");
                return;
            }
            before.stream()
                    .filter(fact -> !fact.startsWith(TypeFacts.REQUIRES) && !after.contains(fact))
                    .forEach(fact -> breaks.add(type + " no longer " + fact));
            if (!before.contains(TypeFacts.ALLOWS_SUBTYPES)) return;
            after.stream()
                    .filter(fact -> fact.startsWith(TypeFacts.REQUIRES) && !before.contains(fact))
                    .forEach(fact -> breaks.add(type + " now " + fact));
        });
        return breaks;
    }
}
