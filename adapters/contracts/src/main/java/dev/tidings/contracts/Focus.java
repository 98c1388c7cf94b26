package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The search for events that contain too much, or whose name does not say what happened. Many subscribers come to
 * depend on such events, and then no change is safe.
 */
final class Focus {

    private static final int MOST_COMPONENTS = 15;

    /** An event such as {@code user.updated} says only that a row was written. */
    private static final Set<String> VAGUE = Set.of("changed", "modified", "saved", "updated");

    /** With this many components or fewer it is clear what has changed. */
    private static final int CLEAR_COMPONENTS = 4;

    private Focus() {}

    /** @return an empty list for a focused event, a command or a reply */
    static List<String> doubts(Contract contract) {
        var described = contract.described();
        if (!contract.kind().equals("event") || !(described.root() instanceof Reference root)) return List.of();
        int components = described.structure(root).members().size();
        var words = contract.type().split("\\.", -1);
        var doubts = new ArrayList<String>();
        if (components > MOST_COMPONENTS)
            doubts.add("it has " + components + " components. Publish an event for each thing that can happen, with no"
                    + " more than " + MOST_COMPONENTS);
        if (words.length == 2 && VAGUE.contains(words[1]) && components > CLEAR_COMPONENTS)
            doubts.add("its name says that " + words[0] + " was " + words[1] + ", but not what has happened. Publish "
                    + words[0] + ".moved, for example");
        return doubts;
    }
}
