package dev.tidings.internal.ports;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The queues that have continued each other's work. Immutable. */
public record Links(Set<Link> all) {

    public record Link(String queue, String former, String type) {}

    /** Returns a route's queue, and each queue that has done its work before or after it. The oldest comes first. */
    public Set<String> familyOf(Route route) {
        var family = new TreeSet<>(Set.of(route.queue()));
        for (int known = 0; known < family.size(); ) {
            known = family.size();
            for (var link : all)
                if (link.type().equals(route.type())
                        && (family.contains(link.queue()) || family.contains(link.former())))
                    family.addAll(List.of(link.queue(), link.former()));
        }
        var oldestFirst = new LinkedHashSet<>(family);
        for (var link : all) if (link.type().equals(route.type())) oldestFirst.remove(link.queue());
        oldestFirst.addAll(family);
        return oldestFirst;
    }

    /** Returns whether two routes do the same work for some message. */
    public boolean join(Route one, Route other) {
        return one.overlaps(other) && familyOf(one).contains(other.queue());
    }

    public Links and(Collection<Link> more) {
        var both = new HashSet<>(all);
        both.addAll(more);
        return new Links(both);
    }
}
