package dev.tidings.internal.subscription;

import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The events that have a type of their own, and reach a receiver because it takes one of their parents. */
public final class Subtypes {

    private final MessageTypes known;
    private final MessageTypes named;

    /** For each class that the receiver takes: the class that it names, such as a sealed interface. */
    private final Map<Class<?>, Class<?>> roots = new HashMap<>();

    /** @param known all types of the application */
    Subtypes(MessageTypes known, Collection<? extends Class<?>> taken) {
        this.known = known;
        this.named = known.resolve(taken);
        for (var root : taken) {
            roots.put(root, root);
            for (var type : known.resolve(List.of(root)).all()) roots.put(type.javaClass(), root);
        }
    }

    /** Returns the types of these classes, and those of their subtypes that have an exchange. */
    public static MessageTypes including(MessageTypes known, Collection<? extends Class<?>> taken) {
        var all = new ArrayList<Class<?>>(taken);
        for (var type : new Subtypes(known, taken).all()) if (type.isBound()) all.add(type.javaClass());
        return known.resolve(all);
    }

    /** Returns the types of {@link #including}, except those that {@link Inheritance} adds for the others. */
    public static MessageTypes withoutInherited(MessageTypes known, Collection<? extends Class<?>> taken) {
        var subtypes = new Subtypes(known, taken);
        var all = new ArrayList<Class<?>>(taken);
        for (var type : subtypes.all())
            if (type.isBound() && !subtypes.hasDeclaredParent(type)) all.add(type.javaClass());
        return known.resolve(all);
    }

    /** Returns false for a record that only implements an interface without a declaration. */
    boolean hasDeclaredParent(MessageType type) {
        return named.all().stream().anyMatch(each -> each.javaClass().isAssignableFrom(type.javaClass()));
    }

    List<MessageType> all() {
        return known.all().stream()
                .filter(this::has)
                .sorted(Comparator.comparing(MessageType::name))
                .toList();
    }

    /** Leaves out other major versions of a named type, because their publisher sends each event in both. */
    boolean has(MessageType type) {
        return type.kind() == MessageType.Kind.EVENT
                && !parentsOf(type).isEmpty()
                && named.all().stream().noneMatch(each -> withoutMajor(each).equals(withoutMajor(type)));
    }

    /** Returns the classes whose handlers are the nearest for a subtype. */
    List<Class<?>> nearestTo(MessageType type) {
        var parents = parentsOf(type);
        return parents.stream()
                .filter(parent ->
                        parents.stream().noneMatch(other -> other != parent && parent.isAssignableFrom(other)))
                .<Class<?>>map(parent -> roots.getOrDefault(parent, parent))
                .distinct()
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    private List<Class<?>> parentsOf(MessageType type) {
        return roots.keySet().stream()
                .filter(each -> each.isAssignableFrom(type.javaClass()))
                .toList();
    }

    private static String withoutMajor(MessageType type) {
        return type.name().replaceFirst("\\.v[0-9]+$", "");
    }
}
