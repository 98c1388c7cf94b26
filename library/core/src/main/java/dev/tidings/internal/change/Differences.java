package dev.tidings.internal.change;

import static java.util.stream.Collectors.toSet;

import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.Links;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast;
import dev.tidings.internal.store.ServicePast.Recorded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What separates a version of a service from the store's record. A pure function of the two. Immutable. */
final class Differences {
    private final Declaration declared;
    private final ServicePast past;

    /** The recorded routes that this version lacks. */
    private final List<Recorded> undeclared;

    private final Links links;
    private final Set<Route> unfinished;
    private final Set<Route> inherited;

    /**
     * A route that seems to have changed its queue without saying so.
     *
     * @param isRefused whether the start must fail if the former queue is at work
     */
    record Rename(Route route, Recorded former, boolean isRefused) {}

    private record Pair(Route own, Recorded former) {
        Route old() {
            return former.route();
        }
    }

    Differences(Declaration declared, ServicePast past) {
        this.declared = declared;
        this.past = past;
        this.undeclared = past.routes().stream()
                .filter(each -> !declared.routes().contains(each.route()))
                .toList();
        this.links = past.links().and(newLinks());
        this.unfinished = past.routes().stream()
                .filter(each -> each.isLeaving()
                        && links.relativesOf(each.route()).stream().anyMatch(declared::has))
                .map(Recorded::route)
                .collect(toSet());
        this.inherited = pairs().filter(this::isLinked).map(Pair::old).collect(toSet());
    }

    /** Returns each declared route with each undeclared one that brings its messages to another queue. */
    private Stream<Pair> pairs() {
        return undeclared.stream()
                .flatMap(former -> declared.routes().stream()
                        .filter(own -> !former.route().isOn(own.queue()) && own.overlaps(former.route()))
                        .map(own -> new Pair(own, former)));
    }

    /** If several new routes get the messages of a former one, each does a part of its work. */
    private List<Links.Link> newLinks() {
        var named = pairs().filter(pair -> isNamed(pair) && (past.isNew(pair.own()) || wasRenamed(pair)))
                .toList();
        var made = new ArrayList<Links.Link>();
        for (var pair : named) {
            var others = pairs().filter(other -> other.old().equals(pair.old())
                            && !other.own().isOn(pair.own().queue())
                            && other.own().overlaps(pair.own())
                            && (named.contains(other) || beginsWithMove(other)))
                    .toList();
            if (others.isEmpty() || !past.isNew(pair.own())) {
                made.add(linkOf(pair));
                continue;
            }
            made.add(Links.Link.ofSplit(pair.own(), pair.old().queue(), true));
            for (var other : others)
                made.add(Links.Link.ofSplit(other.own(), pair.old().queue(), named.contains(other)));
        }
        return made;
    }

    /** A new queue may have a part of the moving handler. It would repeat the work of the old instances if it began now. */
    private boolean beginsWithMove(Pair pair) {
        var own = pair.own();
        var queue = declared.queueOf(own);
        return queue.saga() == null
                && queue.formerQueues().isEmpty()
                && past.routes().stream().noneMatch(each -> each.route().isOn(own.queue()))
                && past.links().familyOf(own).size() == 1
                && pairs().noneMatch(other ->
                        other.own().equals(own) && !other.old().isOn(pair.old().queue()));
    }

    /** Returns the new queues that begin beside a running one with the same messages, each with that queue. */
    Map<String, String> newBesideStaying() {
        var found = new TreeMap<String, String>();
        for (var own : declared.routes())
            if (!past.queues().all().contains(own.queue())
                    && declared.queueOf(own).saga() == null
                    && links.relativesOf(own).size() == 1)
                for (var other : declared.routes())
                    if (!other.isOn(own.queue()) && other.overlaps(own) && !past.isNew(other))
                        found.put(own.queue(), other.queue());
        return found;
    }

    private boolean isNamed(Pair pair) {
        return !Collections.disjoint(
                declared.queueOf(pair.own()).formerQueues(), past.links().familyOf(pair.old()));
    }

    private boolean isLinked(Pair pair) {
        return links.join(pair.own(), pair.old());
    }

    private boolean wasRenamed(Pair pair) {
        return isRenamed(pair.own(), pair.old()) || isRenamed(pair.old(), pair.own());
    }

    private boolean isRenamed(Route route, Route former) {
        return past.recordsOf(route).anyMatch(each -> former.isOn(each.renamedFrom()));
    }

    private static Links.Link linkOf(Pair pair) {
        return new Links.Link(pair.own().queue(), pair.old().queue(), pair.own().type());
    }

    Declaration declared() {
        return declared;
    }

    ServicePast past() {
        return past;
    }

    /** Returns the recorded links, and those that the next move adds. */
    Links links() {
        return links;
    }

    boolean areNone() {
        return undeclared.isEmpty()
                && links.all().isEmpty()
                && past.queues().dropped().isEmpty();
    }

    /** Returns why this version must not run, whatever the queues hold. */
    Optional<String> refusal() {
        return moveBesideOtherTransport()
                .or(this::twoHeirs)
                .or(this::twoFormers)
                .or(this::otherKind)
                .or(this::dividedKeys);
    }

    /** Returns a running instance that uses this store with another transport. */
    Optional<ServicePast.Instance> onOtherTransport() {
        return past.others().stream()
                .filter(other ->
                        !other.transport().isEmpty() && !other.transport().equals(declared.transport()))
                .findFirst();
    }

    /** The record has one binding for both transports, so a move on one would hide the backlog of the other. */
    private Optional<String> moveBesideOtherTransport() {
        return onOtherTransport().filter(other -> !leaving().isEmpty()).map(ChangeTexts::moveBesideOtherTransport);
    }

    /** Two queues of one family share their inbox entries, so each would skip what the other has handled. */
    private Optional<String> twoHeirs() {
        for (var one : declared.routes()) {
            var family = links.familyOf(one);
            boolean isNewQueue = !past.queues().all().contains(one.queue());
            var named = isNewQueue ? declared.queueOf(one).formerQueues() : Set.<String>of();
            if (links.relativesOf(one).size() == 1 && named.isEmpty()) continue;
            for (var other : declared.routes()) {
                boolean hasPattern = one.type().isEmpty() || other.type().isEmpty();
                if (other.isOn(one.queue()) || !(hasPattern ? one.sharesKeysWith(other) : one.overlaps(other)))
                    continue;
                if (!Collections.disjoint(family, links.relativesOf(other))
                        || (named.contains(other.queue()) && !past.isNew(other)))
                    return Optional.of(ChangeTexts.twoHeirs(one, other));
            }
        }
        return Optional.empty();
    }

    /** Two queues that have each handled a type are at different messages, so no handler can continue both. */
    private Optional<String> twoFormers() {
        var named = pairs().filter(this::isNamed).toList();
        for (var pair : named) {
            var old = pair.old();
            if (!isLinked(pair)) {
                boolean hasMoved = past.links().all().stream()
                        .anyMatch(link -> pair.own().isOn(link.queue()) && old.isOn(link.former()));
                if (declared.has(old.queue()) || hasMoved) continue;
                return Optional.of(ChangeTexts.twoFormers(pair.own(), pair.own(), old));
            }
            for (var other : named)
                if (links.join(old, other.old())
                        && !past.links().join(old, other.old())
                        && !wasRenamed(new Pair(old, other.former())))
                    return Optional.of(ChangeTexts.twoFormers(pair.own(), old, other.old()));
        }
        return Optional.empty();
    }

    /** A link joins equal types, so a pattern and a type would each handle the messages that both get. */
    private Optional<String> otherKind() {
        for (var former : undeclared)
            for (var own : declared.routes()) {
                var old = former.route();
                boolean isMixed = own.type().isEmpty() != old.type().isEmpty() && own.sharesKeysWith(old);
                if (!isMixed || old.isOn(own.queue()) || !isNamed(new Pair(own, former))) continue;
                if (past.isNew(own) && !isDeferred(own) && !isInherited(old))
                    return Optional.of(ChangeTexts.otherKind(own, old));
            }
        return Optional.empty();
    }

    /** A binding moves as a whole. Another role or a rollback may need the keys that this version leaves out. */
    private Optional<String> dividedKeys() {
        return pairs().filter(pair -> isLinked(pair) && !past.links().join(pair.own(), pair.old()))
                .map(Pair::old)
                .filter(old -> declared.routes().stream()
                        .noneMatch(own -> links.join(own, old) && own.takes(old.exchange(), old.key())))
                .findFirst()
                .map(ChangeTexts::dividedKeys);
    }

    /** Returns the former queues that a new queue names, and that the store has never recorded. */
    Set<String> unrecorded() {
        return declared.routes().stream()
                .flatMap(each -> unrecordedOf(each).stream())
                .collect(toSet());
    }

    Set<String> unrecordedOf(Route route) {
        var known = past.queues().all();
        return declared.queueOf(route).formerQueues().stream()
                .filter(former -> !known.contains(route.queue()) && !known.contains(former))
                .collect(toSet());
    }

    List<Rename> renames() {
        return pairs().filter(this::seemsRenamed)
                .map(pair -> new Rename(
                        pair.own(),
                        pair.former(),
                        isCertain(pair) || (past.isNew(pair.own()) && !isOtherHandler(pair))))
                .toList();
    }

    private boolean seemsRenamed(Pair pair) {
        var former = pair.former();
        if (!declared.queueOf(pair.own()).mayBeRenamed() || former.isOfSaga() || inherited.contains(pair.old()))
            return false;
        if (!past.isNew(pair.own())) return wasRenamed(pair);
        boolean continuesAnother = inherited.stream().anyMatch(each -> links.join(each, pair.own()));
        // A computed name may contain that of the service, and change with it.
        boolean isComputed = declared.queueOf(pair.own()).origins().isEmpty();
        return !continuesAnother && former.isRecent() && (hasOwnSource(former) || isComputed || isEdited(pair));
    }

    boolean hasOwnSource(Recorded recorded) {
        return recorded.source().equals(declared.source());
    }

    /** Another service may have a class of the same name. */
    private boolean isCertain(Pair pair) {
        return hasOwnSource(pair.former())
                && (!unrecordedOf(pair.own()).isEmpty() || (past.isNew(pair.own()) && isEdited(pair)));
    }

    /** The instances of a service may have different roles, each with its own handlers in the same program. */
    private boolean isOtherHandler(Pair pair) {
        var former = pair.former();
        return (former.isUsed() && !hasOwnSource(former))
                || (!isEdited(pair)
                        && declared.hasLiteral(former.origins(), pair.old().queue()));
    }

    /** An instance declares all literals of a class, so this class has lost the handler on the former queue. */
    private boolean isEdited(Pair pair) {
        return !Collections.disjoint(
                declared.queueOf(pair.own()).originPaths(), pair.former().origins());
    }

    /** Returns the queue to record as the probable former one of a declared route. */
    @Nullable
    String renamedFrom(Route route, List<Rename> renames) {
        return renames.stream()
                .filter(each -> each.route().equals(route))
                .map(each -> each.former().route())
                .filter(former -> past.isNew(route) || isRenamed(route, former))
                .map(Route::queue)
                .findFirst()
                .orElse(null);
    }

    /** Returns the routes that the next move ends. A move that has begun comes first, because it has older messages. */
    Set<Route> leaving() {
        return unfinished.isEmpty() ? inherited : unfinished;
    }

    boolean areLeavingCopied() {
        return past.routes().stream().anyMatch(each -> each.isCopied() && unfinished.contains(each.route()));
    }

    /** Returns the routes that get the messages of those that are leaving. */
    Set<Route> arriving() {
        var candidates = unfinished.isEmpty()
                ? declared.routes().stream()
                : past.routes().stream().map(Recorded::route).filter(each -> !unfinished.contains(each));
        return candidates.filter(each -> continues(each, leaving())).collect(toSet());
    }

    /** Returns what to record before the next move. */
    ChangeRecords.Step beginning() {
        if (!unfinished.isEmpty()) return ChangeRecords.Step.NONE;
        var made = new HashSet<Links.Link>();
        pairs().filter(this::isLinked).forEach(pair -> {
            if (links.familyOf(pair.own()).contains(pair.old().queue())) made.add(linkOf(pair));
            else made.addAll(links.splitsOf(pair.own()));
        });
        return new ChangeRecords.Step(made, inherited, Set.of(), Set.of());
    }

    /** Returns whether a declared route must wait for a move before it is bound. */
    boolean isDeferred(Route route) {
        return continues(route, unfinished) || continues(route, inherited);
    }

    private boolean continues(Route route, Set<Route> formers) {
        return formers.stream().anyMatch(each -> links.join(each, route));
    }

    boolean isInherited(Route route) {
        return inherited.contains(route);
    }

    /** Returns the declared queues that a move takes work from or brings work to. */
    Set<String> concerned() {
        return Stream.of(
                        unfinished,
                        inherited,
                        arriving(),
                        declared.routes().stream().filter(this::isDeferred).toList())
                .flatMap(routes -> Route.queuesOf(routes).stream())
                .filter(declared::has)
                .collect(toSet());
    }

    /** Returns the routes of this service that no version wants any more. Sagas watch their own queues. */
    List<Recorded> leftovers() {
        return undeclared.stream()
                .filter(each -> !each.isWanted() && !each.isOfSaga() && !each.isLeaving() && !isInherited(each.route()))
                .filter(each -> hasOwnSource(each) || declared.has(each.route().queue()))
                .toList();
    }

    /** Returns the queues that have stored messages of a type that a declared queue has taken over. */
    Set<String> withStrays() {
        return declared.routes().stream()
                .flatMap(own -> links.relativesOf(own).stream()
                        .filter(queue -> !own.isOn(queue) && past.hasStored(queue, own.type()))
                        .filter(queue -> declared.routes().stream()
                                .noneMatch(
                                        each -> each.isOn(queue) && each.type().equals(own.type()))))
                .collect(toSet());
    }

    /** Returns the former queues that have no routes left. Messages may still be sent straight to them. */
    Set<String> vacated() {
        var queues = new TreeSet<String>();
        for (var own : declared.routes()) {
            queues.addAll(links.relativesOf(own));
            queues.addAll(declared.queueOf(own).formerQueues());
        }
        queues.retainAll(past.queues().all());
        queues.removeIf(queue -> declared.has(queue) || past.isDeclaredByOthers(queue));
        for (var each : past.routes()) queues.remove(each.route().queue());
        return queues;
    }
}
