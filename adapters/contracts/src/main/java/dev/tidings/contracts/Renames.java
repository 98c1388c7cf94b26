package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Described;
import dev.tidings.contracts.Shape.Member;
import dev.tidings.contracts.Shape.Reference;
import dev.tidings.contracts.Shape.Structure;
import java.util.ArrayList;
import java.util.List;

/** The search for members that may have been renamed. Old readers do not fail then, but they lose the value. */
final class Renames {

    private Renames() {}

    static List<String> between(Described before, Described now) {
        var found = new ArrayList<String>();
        before.definitions().forEach((name, structure) -> {
            // The root class may have been renamed.
            boolean isRoot = before.root().equals(new Reference(name));
            var same = isRoot && now.root() instanceof Reference root
                    ? now.structure(root)
                    : now.definitions().get(name);
            if (same != null) add(found, name, structure, same);
        });
        return found;
    }

    private static void add(List<String> found, String name, Structure before, Structure now) {
        before.members().forEach((old, member) -> {
            if (!member.part().nullable() || isRead(old, now)) return;
            now.members().forEach((added, other) -> {
                if (!before.members().containsKey(added) && other.part().equals(member.part()))
                    found.add(name + "." + old + " is gone and " + added
                            + " is new: if it was renamed, old readers lose its value. Give " + added
                            + " @JsonAlias(\"" + old + "\"), and deploy the readers first");
            });
        });
    }

    private static boolean isRead(String name, Structure now) {
        return now.members().containsKey(name)
                || now.members().values().stream().map(Member::aliases).anyMatch(aliases -> aliases.contains(name));
    }
}
