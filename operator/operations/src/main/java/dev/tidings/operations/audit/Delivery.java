package dev.tidings.operations.audit;

import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What has become of an archived message in one queue, as an audit would count it.
 *
 * @param service that of the queue; the publisher if no queue here gets the message
 * @param queue null in that case
 */
public record Delivery(
        String publisher,
        String id,
        String type,
        @Nullable String subject,
        Instant sentAt,
        String service,
        @Nullable String queue,
        @Nullable Fate fate) {

    /** A story must not wait for a whole archive. */
    private static final int PAGES_OF_EVIDENCE = 2;

    private static final String NO_RIGHT = "42501";

    /**
     * @param isCut whether a part of an archive was not read, or more messages match
     */
    public record Found(List<Delivery> all, boolean isCut) {

        public static final Found NONE = new Found(List.of(), false);

        public long missing() {
            return all.stream().filter(Delivery::isMissing).count();
        }

        public long unknown() {
            return all.stream().filter(Delivery::isUnknown).count();
        }
    }

    /**
     * Finds the messages with one of these ids, correlation ids or subjects. It leaves out services whose archive the role
     * may not read.
     *
     * @param window how many of an archive's newest messages it reads for the last two
     */
    public static Found of(List<Service> services, Collection<String> ids, long window) throws SQLException {
        try {
            return find(services, ids, window);
        } catch (SQLException e) {
            if (NO_RIGHT.equals(e.getSQLState())) return Found.NONE;
            throw e;
        }
    }

    private static Found find(List<Service> services, Collection<String> ids, long window) throws SQLException {
        var readable = new ArrayList<Service>();
        boolean hasArchive = false;
        for (var each : services)
            if (Archive.mayRead(each, "archive") && Archive.mayRead(each, "inbox")) {
                readable.add(each);
                hasArchive = hasArchive || Archive.of(each).isPresent();
            }
        if (!hasArchive || ids.isEmpty()) return Found.NONE;
        var landscape = new Landscape(readable, List.of(), PAGES_OF_EVIDENCE);
        var all = new ArrayList<Delivery>();
        boolean isCut = false;
        for (var archive : landscape.archives()) {
            var messages = archive.find(ids, window);
            isCut |= messages.size() >= Archive.MOST_FOUND || archive.hasMoreThan(window);
            all.addAll(of(landscape, archive, messages));
        }
        all.sort(Comparator.comparing(Delivery::sentAt));
        return new Found(all, isCut);
    }

    private static List<Delivery> of(Landscape landscape, Archive archive, List<Archived> messages)
            throws SQLException {
        var all = new ArrayList<Delivery>();
        var unclaimed = new ArrayList<>(messages);
        for (var subscriber : landscape.subscribers()) {
            var own = landscape.meantFor(subscriber, messages);
            var fates = landscape.fatesOf(subscriber, own);
            for (int i = 0; i < own.size(); i++)
                all.add(of(own.get(i), subscriber.service(), subscriber.queue(), fates.get(i)));
            unclaimed.removeAll(own);
        }
        for (var each : unclaimed) all.add(of(each, archive.service(), null, null));
        return all;
    }

    private static Delivery of(Archived message, Service service, @Nullable String queue, @Nullable Fate fate) {
        return new Delivery(
                message.archive().service().name(),
                message.id(),
                message.address().type(),
                message.subject(),
                message.sentAt(),
                service.name(),
                queue,
                fate);
    }

    public boolean isMissing() {
        return fate == Fate.MISSING;
    }

    public boolean isUnknown() {
        return fate != null && fate.isIn(Fate.Column.UNKNOWN);
    }

    /** Returns a word or two, such as {@code missing}. */
    public String state() {
        return fate == null ? "no queue here" : fate.word();
    }

    public ObjectNode json() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("publisher", publisher)
                .put("id", id)
                .put("type", type)
                .put("subject", subject)
                .put("sentAt", sentAt.toString())
                .put("service", service)
                .put("queue", queue)
                .put("state", state());
    }

    /** Returns more words on the state; empty if it needs none. */
    public String detail() {
        if (fate == Fate.MISSING) return "it was sent, and neither took effect nor waits. A repair brings it back";
        return fate == null ? "" : fate.reason();
    }
}
