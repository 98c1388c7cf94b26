package dev.tidings.eventstore;

import java.util.ArrayList;
import java.util.List;

/**
 * The events that a decision depends on, from all streams, selected by their tags. Until the transaction of the
 * decision ends, no other transaction can append an event with one of these tags.
 *
 * @param events the type of the events: a record, or a sealed interface of records
 * @param anyOf lists of tags. An event belongs to the boundary if it has all tags of one list. Put the rarest tag of
 *     each list first, because the search begins with it
 * @see <a href="https://dcb.events">Dynamic consistency boundary</a>
 */
public record Boundary<E>(Class<E> events, List<List<Tag>> anyOf) {

    public Boundary {
        if (anyOf.isEmpty() || anyOf.stream().anyMatch(List::isEmpty))
            throw new IllegalArgumentException("A boundary needs a tag in each of its parts.");
        anyOf = anyOf.stream().map(List::copyOf).toList();
    }

    /**
     * Returns a boundary of the events that have all of these tags.
     *
     * @param all at least one tag, the rarest first
     */
    public static <E> Boundary<E> of(Class<E> events, Tag... all) {
        return new Boundary<>(events, List.of(List.of(all)));
    }

    /**
     * Returns a boundary that also includes the events that have all of these tags.
     *
     * @param all at least one tag, the rarest first
     */
    public Boundary<E> or(Tag... all) {
        var more = new ArrayList<>(anyOf);
        more.add(List.of(all));
        return new Boundary<>(events, more);
    }
}
