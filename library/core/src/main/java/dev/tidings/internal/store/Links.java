package dev.tidings.internal.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The queues that have continued each other's work. Immutable. */
public record Links(Set<Link> all) {

    /** The record keeps the kind of a split before the type. */
    private static final String PART = "part of ";

    private static final String BRANCH = "branch of ";

    public record Link(String queue, String former, String type) {

        /** @param isNamed whether the queue names the former one. Otherwise it has only begun with the move */
        public static Link ofSplit(Route part, String former, boolean isNamed) {
            return new Link(part.queue(), former, (isNamed ? PART : BRANCH) + part.type());
        }

        private boolean splits(String ofType) {
            return type.equals(PART + ofType) || type.equals(BRANCH + ofType);
        }
    }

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
        return one.overlaps(other) && relativesOf(one).contains(other.queue());
    }

    /** Returns a route's family, the queues that it is a part of, and its own parts. Two parts of one queue are unrelated. */
    public Set<String> relativesOf(Route route) {
        var relatives = new TreeSet<>(familyOf(route));
        relatives.addAll(splitOf(route).queues());
        return relatives;
    }

    /** Returns the links of splits that concern a route's type. */
    public List<Link> splitsOf(Route route) {
        return all.stream()
                .filter(link -> link.splits(route.type()))
                .sorted(Comparator.comparing(Link::queue))
                .toList();
    }

    public Split splitOf(Route route) {
        var splits = splitsOf(route);
        if (splits.isEmpty()) return Split.NONE;
        var family = familyOf(route);
        var origins = new TreeSet<>(family);
        for (int known = 0; known < origins.size(); ) {
            known = origins.size();
            for (var link : splits) if (origins.contains(link.queue())) origins.addAll(familyOn(link.former(), route));
        }
        var parts = partsOf(family, route, new HashSet<>(origins));
        origins.removeAll(family);
        return new Split(origins, parts, firstNameOf(family, route));
    }

    private List<Split.Part> partsOf(Set<String> whole, Route route, Set<String> visited) {
        var parts = new ArrayList<Split.Part>();
        for (var link : splitsOf(route)) {
            if (!whole.contains(link.former()) || visited.contains(link.queue())) continue;
            var names = familyOn(link.queue(), route);
            visited.addAll(names);
            parts.add(new Split.Part(names, partsOf(names, route, visited)));
        }
        return parts;
    }

    /** A renamed queue keeps its stable ids although another has begun beside it. Two parts must not share theirs. */
    private String firstNameOf(Set<String> family, Route route) {
        var named = splitsOf(route).stream()
                .filter(link -> link.type().startsWith(PART))
                .toList();
        for (var link : named)
            if (family.contains(link.queue())
                    && named.stream()
                                    .filter(other -> other.former().equals(link.former()))
                                    .count()
                            == 1)
                return familyOn(link.former(), route).iterator().next();
        return "";
    }

    private Set<String> familyOn(String queue, Route route) {
        return familyOf(new Route(queue, route.type(), route.exchange(), route.key()));
    }

    public Links and(Collection<Link> more) {
        var both = new HashSet<>(all);
        both.addAll(more);
        return new Links(both);
    }
}
