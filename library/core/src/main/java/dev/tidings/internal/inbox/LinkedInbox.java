package dev.tidings.internal.inbox;

import dev.tidings.Message;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.Inbox.Sought;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.Split;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An inbox in which a queue shares its entries with the queues whose work it continues (ADR 41). The consumer of a key
 * lists them, with spaces between them and the queue itself first. It takes no further statement. Thread-safe.
 */
public final class LinkedInbox implements Inbox {
    private final Inbox inbox;

    /** By queue and type; only for queues with a link. */
    private volatile Map<String, Map<String, String>> consumers = Map.of();

    private volatile Map<String, Map<String, Set<String>>> families = Map.of();

    /** By queue and type. Empty unless a handler was split. */
    private volatile Map<List<String>, Split> splits = Map.of();

    public LinkedInbox(Inbox inbox) {
        this.inbox = inbox;
    }

    /** @param families by queue and type, the queues that share their entries. An empty type stands for all others */
    public void link(Map<String, Map<String, Set<String>>> families) {
        var linked = new HashMap<String, Map<String, String>>();
        families.forEach((queue, byType) -> {
            if (byType.values().stream().allMatch(family -> family.size() == 1)) return;
            var lists = new HashMap<String, String>();
            byType.forEach((type, family) -> lists.put(
                    type,
                    Stream.concat(Stream.of(queue), family.stream()).distinct().collect(Collectors.joining(" "))));
            linked.put(queue, lists);
        });
        consumers = linked;
        this.families = families;
    }

    /** @param byRoute by queue and type. An empty type stands for all others */
    public void split(Map<List<String>, Split> byRoute) {
        splits = byRoute.values().stream().allMatch(Split::isNone) ? Map.of() : Map.copyOf(byRoute);
    }

    public Split splitOf(String queue, String type) {
        var known = splits;
        if (known.isEmpty()) return Split.NONE;
        return known.getOrDefault(List.of(queue, type), known.getOrDefault(List.of(queue, ""), Split.NONE));
    }

    /** Returns those of the queues that have handled a message. */
    public Set<String> handlersAmong(Set<String> queues, Message<?> message) throws SQLException {
        var names = List.copyOf(queues);
        var answers = inbox.look(names.stream()
                .map(each -> Sought.of(InboxKey.of(each, message)))
                .toList());
        var handlers = new TreeSet<String>();
        for (int i = 0; i < names.size(); i++)
            if (answers.get(i) == DeduplicationResult.SEEN) handlers.add(names.get(i));
        return handlers;
    }

    /** Returns the name of the queue that first handled a type. */
    public String firstNameOf(String queue, String type) {
        var beforeSplit = splitOf(queue, type).firstName();
        if (!beforeSplit.isEmpty()) return beforeSplit;
        var byType = families.getOrDefault(queue, Map.of());
        return byType.getOrDefault(type, byType.getOrDefault("", Set.of(queue)))
                .iterator()
                .next();
    }

    /** Returns by type the queues that share the entries of a queue. An empty type stands for all others. */
    public Map<String, Set<String>> familiesOf(String queue) {
        return families.getOrDefault(queue, Map.of());
    }

    /** Returns the consumer for the key of a message. */
    public String consumerOf(String queue, @Nullable String type) {
        var byType = consumers.get(queue);
        return byType == null ? queue : byType.getOrDefault(type, byType.getOrDefault("", queue));
    }

    /** Only an effect counts for all queues. The stored messages of each are its own. */
    @Override
    public List<DeduplicationResult> look(List<Sought> messages) throws SQLException {
        if (messages.stream().allMatch(each -> each.predecessor() == null)) return lookInFamilies(messages);
        var all = new ArrayList<>(messages);
        for (var each : messages) if (each.predecessor() != null) all.add(Sought.of(each.predecessor()));
        var answers = lookInFamilies(all);
        var results = new ArrayList<>(answers.subList(0, messages.size()));
        var ofPredecessors = answers.listIterator(messages.size());
        for (int i = 0; i < messages.size(); i++)
            if (messages.get(i).predecessor() != null && !isDone(ofPredecessors.next()) && isNew(results.get(i)))
                results.set(i, DeduplicationResult.EARLY);
        return results;
    }

    /** A predecessor that is older than the inbox remembers counts as done. */
    private static boolean isDone(DeduplicationResult ofPredecessor) {
        return ofPredecessor == DeduplicationResult.SEEN || ofPredecessor == DeduplicationResult.FORGOTTEN;
    }

    private static boolean isNew(DeduplicationResult result) {
        return result == DeduplicationResult.UNSEEN || result == DeduplicationResult.BLOCKED;
    }

    private List<DeduplicationResult> lookInFamilies(List<Sought> messages) throws SQLException {
        if (messages.stream().noneMatch(each -> isLinked(each.key()))) return inbox.look(messages);
        var all = messages.stream()
                .flatMap(each -> keysOf(each.key()).map(key -> new Sought(key, each.subject())))
                .toList();
        var answers = inbox.look(all);
        var results = new ArrayList<DeduplicationResult>();
        int first = 0;
        for (var each : messages) {
            var own = answers.subList(first, first + (int) keysOf(each.key()).count());
            results.add(own.contains(DeduplicationResult.SEEN) ? DeduplicationResult.SEEN : own.getFirst());
            first += own.size();
        }
        return results;
    }

    @Override
    public boolean add(Connection transaction, List<InboxKey> keys, Map<String, Note> notes) throws SQLException {
        return inbox.add(transaction, ofEachQueue(keys), notes);
    }

    @Override
    public void addReceipts(Connection transaction, List<InboxKey> keys, Map<String, Note> notes) throws SQLException {
        inbox.addReceipts(transaction, ofEachQueue(keys), notes);
    }

    private static List<InboxKey> ofEachQueue(List<InboxKey> keys) {
        return keys.stream().noneMatch(LinkedInbox::isLinked)
                ? keys
                : keys.stream().flatMap(LinkedInbox::keysOf).toList();
    }

    @Override
    public List<Marked> markedWith(String consumer, Collection<String> origins) throws SQLException {
        var all = new ArrayList<Marked>();
        for (var queue : consumer.split(" ", -1)) all.addAll(inbox.markedWith(queue, origins));
        return all;
    }

    @Override
    public boolean hasNamedRuns(String consumer) throws SQLException {
        return inbox.hasNamedRuns(consumer);
    }

    @Override
    public List<Long> contentsOf(InboxKey key) throws SQLException {
        var all = new ArrayList<Long>();
        for (var each : keysOf(key).toList()) all.addAll(inbox.contentsOf(each));
        return all;
    }

    @Override
    public void keep(Map<String, Instant> progress, Duration retention) throws SQLException {
        inbox.keep(progress, retention);
    }

    private static boolean isLinked(InboxKey key) {
        return key.consumer().indexOf(' ') >= 0;
    }

    private static Stream<InboxKey> keysOf(InboxKey key) {
        return Stream.of(key.consumer().split(" ", -1))
                .map(queue -> new InboxKey(queue, key.source(), key.id(), key.time()));
    }
}
