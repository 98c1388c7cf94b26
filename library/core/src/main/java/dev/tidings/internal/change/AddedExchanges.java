package dev.tidings.internal.change;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast;
import dev.tidings.internal.subscription.ExchangePast;
import dev.tidings.internal.subscription.HandledTypes;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.MessageType;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Notes each exchange from which a queue takes a type beside its first one, so that other versions can tell it from a
 * renamed one. A note precedes its binding, and outlasts it, because messages may still wait. Thread-safe.
 */
public final class AddedExchanges implements ExchangePast {

    /** A publisher can invent any number of types. */
    private static final int MOST_ANSWERS = 10_000;

    private final @Nullable BrokerNotes notes;
    private final Map<String, Queue> queues = new HashMap<>();
    private final Map<List<String>, Boolean> answers = new ConcurrentHashMap<>();

    /** By queue and type. Empty if this version no longer declares the first exchange. */
    private final Map<List<String>, String> firsts = new ConcurrentHashMap<>();

    /** @param names its own, and the former ones */
    private record Queue(QueueSubscription subscription, HandledTypes handled, Set<String> names) {

        boolean isBare() {
            return subscription.bareRules().type() != null;
        }

        boolean needsNotes() {
            return isBare()
                    || handled.types().all().stream()
                            .anyMatch(type -> type.exchanges().size() > 1);
        }

        boolean hasAdded(MessageType type, String exchange, Set<String> noted) {
            return names.stream().anyMatch(name -> noted.contains(prefixOf(name, exchange) + type.name()));
        }
    }

    /** @param notes null without a store */
    public AddedExchanges(@Nullable BrokerNotes notes, List<Subscription> subscriptions) {
        this.notes = notes;
        for (var subscription : subscriptions) {
            var each = QueueSubscription.from(subscription);
            var names = new HashSet<>(requireNonNullElse(each.identity().formerly(), Set.<String>of()));
            names.add(each.queue());
            if (!each.isBroadcast()) queues.put(each.queue(), new Queue(each, each.handledTypes(), names));
        }
    }

    private static String prefixOf(String queue, String exchange) {
        return "added-exchange " + queue + " " + exchange + " ";
    }

    /** Returns whether a route must wait for {@link #note} before it is bound. */
    boolean needsNote(Route route) {
        var queue = queues.get(route.queue());
        var type = queue == null ? null : queue.handled().types().named(route.type());
        return type != null && !route.exchange().equals(type.exchange());
    }

    /** Call it before the routes of this version are recorded. */
    void note(ServicePast past) {
        var concerned = queues.values().stream().filter(Queue::needsNotes).toList();
        if (notes == null || concerned.isEmpty()) return;
        var noted = read();
        var added = new HashMap<String, String>();
        for (var queue : concerned)
            for (var type : queue.handled().types().all()) {
                var name = queue.subscription().queue();
                var first = firstOf(queue, type, past, noted);
                firsts.put(List.of(name, type.name()), first);
                for (var exchange : queue.handled().exchangesOf(type)) {
                    var key = prefixOf(name, exchange) + type.name();
                    if (!exchange.equals(first) && !noted.contains(key)) added.put(key, "");
                }
            }
        if (!added.isEmpty()) notes.write(added, Set.of());
    }

    private static String firstOf(Queue queue, MessageType type, ServicePast past, Set<String> noted) {
        var recorded = past.routes().stream()
                .map(ServicePast.Recorded::route)
                .filter(each ->
                        queue.names().contains(each.queue()) && each.type().equals(type.name()))
                .map(Route::exchange)
                .toList();
        return type.exchanges().stream()
                .filter(each -> recorded.contains(each) && !queue.hasAdded(type, each, noted))
                .findFirst()
                .orElse(queue.hasAdded(type, type.exchange(), noted) ? "" : type.exchange());
    }

    @Override
    public boolean isFirst(String queue, MessageType type, String exchange) {
        return exchange.equals(firsts.getOrDefault(List.of(queue, type.name()), type.exchange()));
    }

    /** An answer stays right, because the note is older than the first message of its binding. */
    @Override
    public boolean isOfOtherVersion(String name, String typeName, String exchange) {
        var queue = queues.get(name);
        if (queue == null) return false;
        var type = queue.handled().types().named(typeName);
        if (type == null
                && queue.subscription().patterns().stream()
                        .anyMatch(each -> each.exchange().equals(exchange)))
            return false; // the pattern's handler keeps its inbox keys
        var question = List.of(name, typeName, exchange);
        var known = answers.get(question);
        if (known != null) return known;
        try {
            var noted = read();
            boolean answer = type == null
                    ? noted.stream().anyMatch(key -> key.startsWith(prefixOf(name, exchange)))
                    : queue.hasAdded(type, exchange, noted) || queue.hasAdded(type, type.exchange(), noted);
            if (answers.size() >= MOST_ANSWERS) answers.clear();
            answers.put(question, answer);
            return answer;
        } catch (UnavailableException | StoreException e) {
            return true; // the message waits, and its next try asks again
        }
    }

    /** A service may run without rights on the notes. */
    private Set<String> read() {
        try {
            return notes == null ? Set.of() : notes.read().keySet();
        } catch (StoreException e) {
            if (e.getCause() instanceof SQLException cause
                    && String.valueOf(cause.getSQLState()).startsWith("42")) return Set.of();
            throw e;
        }
    }
}
