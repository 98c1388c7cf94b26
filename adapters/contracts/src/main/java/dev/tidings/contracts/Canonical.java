package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Described;
import dev.tidings.contracts.Shape.Member;
import dev.tidings.contracts.Shape.Part;
import dev.tidings.contracts.Shape.Reference;
import dev.tidings.contracts.Shape.Sequence;
import dev.tidings.contracts.Shape.Structure;
import dev.tidings.contracts.Shape.Table;
import dev.tidings.contracts.Shape.Variants;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Schemas without class names, because a renamed class changes nothing on the wire. Numbers replace the names. Not
 * thread-safe.
 */
final class Canonical {

    private final Described described;
    private final boolean isComplete;
    private final Map<String, String> numbers = new HashMap<>();
    private final Map<String, Structure> definitions = new TreeMap<>();

    private Canonical(Described described, boolean isComplete) {
        this.isComplete = isComplete;
        this.described = described;
    }

    /** Returns whether two schemas describe the same wire. If one is incomplete, only its kinds of facts count. */
    static boolean areSame(Described one, Described other) {
        boolean isComplete = one.isComplete() && other.isComplete();
        return of(one, isComplete).equals(of(other, isComplete));
    }

    /** @param isComplete false for the schema that release 9e1fd961 derives from the same record */
    static Described of(Described described, boolean isComplete) {
        var canonical = new Canonical(described, isComplete);
        return new Described(
                canonical.of(described.root()),
                canonical.definitions,
                isComplete,
                canonical.of(described.unmodelled()));
    }

    private Set<String> of(Set<String> facts) {
        return isComplete ? facts : Set.of();
    }

    private Member of(Member member) {
        var plain = member.plain();
        boolean hasAliases = isComplete || !member.part().shape().equals(Shape.Text.ENCRYPTED);
        return new Member(
                of(member.part()),
                hasAliases ? member.aliases() : new LinkedHashSet<>(),
                isComplete && plain != null ? of(plain) : null,
                of(member.unmodelled()));
    }

    private Shape of(Shape shape) {
        return switch (shape) {
            case Reference reference -> of(reference);
            case Sequence(var element, var distinct) -> new Sequence(of(element), distinct);
            case Table(var key, var value) -> new Table(of(key), of(value));
            case Variants(var discriminator, var byName, var fallback) -> {
                var numbered = new LinkedHashMap<String, Reference>();
                new TreeMap<>(byName).forEach((name, structure) -> numbered.put(name, of(structure)));
                yield new Variants(discriminator, numbered, fallback == null ? null : of(fallback));
            }
            default -> shape;
        };
    }

    private Part of(Part part) {
        return new Part(of(part.shape()), part.nullable());
    }

    private Reference of(Reference reference) {
        var known = numbers.get(reference.definition());
        if (known != null) return new Reference(known);
        var number = String.valueOf(numbers.size());
        numbers.put(reference.definition(), number);
        var members = new LinkedHashMap<String, Member>();
        var structure = described.structure(reference);
        new TreeMap<>(structure.members()).forEach((name, member) -> members.put(name, of(member)));
        definitions.put(number, new Structure(members, of(structure.getters()), of(structure.unmodelled())));
        return new Reference(number);
    }
}
