package dev.tidings.operations.audit;

import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the messages of one archive that no queue of an audit gets. Not thread-safe. */
public final class Unclaimed {

    private static final String ROUTES = """
        select type, exchange, routing_key from {schema}.outbox_route where reached_at is null or is_dismissed""";

    private static final String NEVER_REACHED =
            "select type from {schema}.outbox_route group by type having every(reached_at is null or is_dismissed)";

    private static final String OUTSIDE = "select type from {schema}.archive_outside";

    private final String service;
    private final List<Subscriber.Binding> broadcasts;
    private final Set<List<String>> withoutQueue = new HashSet<>();
    private final Set<String> neverReached;
    private final Set<String> outside = new HashSet<>();
    private final Map<Count, Long> counts = new HashMap<>();

    /** Why no queue counts a message. */
    public enum Why {
        UNKNOWN("went to a queue that is in no database here"),
        OUTSIDE("went to programs outside, as a person has said"),
        NOBODY("had no subscriber"),
        TEMPORARY("needed no delivery, like a request or a broadcast");

        private final String text;

        Why(String text) {
            this.text = text;
        }
    }

    /** The messages of one publisher and one type. */
    public record Count(String service, String type, Why why, long messages) {

        public String sentence() {
            var sentence = Sentences.count(messages, "message") + " of the type " + type + " from " + service + " "
                    + why.text + ".";
            return why != Why.UNKNOWN
                    ? sentence
                    : sentence + " Name its database. If a program without Tidings gets them, run: " + Tool.COMMAND
                            + " archive outside " + type
                            + ". If you have removed their queue, audit only the later time, with --since.";
        }
    }

    Unclaimed(Archive archive, List<Subscriber.Binding> broadcasts) throws SQLException {
        var own = archive.service();
        this.service = own.name();
        this.broadcasts = broadcasts;
        this.neverReached = neverReached(archive);
        if (Archive.mayRead(own, "outbox_route"))
            withoutQueue.addAll(
                    own.query(ROUTES, row -> List.of(row.getString(1), row.getString(2), row.getString(3))));
        if (Archive.mayRead(own, "archive_outside")) outside.addAll(own.query(OUTSIDE, row -> row.getString(1)));
    }

    /** Returns the types of which the publisher knows that no queue has taken any, or that need none. */
    static Set<String> neverReached(Archive archive) throws SQLException {
        return Archive.mayRead(archive.service(), "outbox_route")
                ? Set.copyOf(archive.service().query(NEVER_REACHED, row -> row.getString(1)))
                : Set.of();
    }

    void add(Archived message) {
        counts.merge(new Count(service, message.address().type(), whyOf(message), 0), 1L, Long::sum);
    }

    private Why whyOf(Archived message) {
        var address = message.address();
        if (!message.isPromised() || (address.exchange().isEmpty() && ReplyAddress.isTemporary(address.routingKey())))
            return Why.TEMPORARY;
        if (outside.contains(address.type())) return Why.OUTSIDE;
        if (neverReached.contains(address.type())
                || withoutQueue.contains(List.of(address.type(), address.exchange(), address.routingKey())))
            return Why.NOBODY;
        return broadcasts.stream().anyMatch(each -> each.matches(address)) ? Why.TEMPORARY : Why.UNKNOWN;
    }

    List<Count> counts() {
        var all = new ArrayList<Count>();
        counts.forEach((kind, messages) -> all.add(new Count(service, kind.type(), kind.why(), messages)));
        all.sort(Comparator.comparing(Count::why).thenComparing(Count::type));
        return all;
    }
}
