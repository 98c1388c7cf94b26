package dev.tidings.operations.audit;

import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What has become of an archived message in one queue.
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

    private static final String TRACE = """
        select case when {schema}.inbox_knows(m.queue, m.source, m.id) then 'HANDLED'
                    when u.reason = 'body-gone' and u.state = 'DEAD' then 'MISSING'
                    when u.state = 'DEAD' then 'PARKED'
                    when u.state = 'DISCARDED' then 'DISCARDED'
                    when u.state is not null then 'UNDER_WAY'
                    when m.time < (select forgotten_before from {schema}.inbox_horizon) then 'FORGOTTEN' end
          from (select ?::text, ?::text, ?::text, ?::timestamptz) m (queue, source, id, time)
          left join {schema}.unhandled u on (u.queue, u.source, u.message_id) = (m.queue, m.source, m.id)""";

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
        var archives = new ArrayList<Archive>();
        for (var each : services) Archive.of(each).ifPresent(archives::add);
        if (archives.isEmpty() || ids.isEmpty()) return Found.NONE;
        var subscribers = new ArrayList<Subscriber>();
        for (var each : services) subscribers.addAll(Subscriber.allOf(each));
        var all = new ArrayList<Delivery>();
        boolean isCut = false;
        for (var archive : archives) {
            var messages = archive.find(ids, window);
            isCut |= messages.size() >= Archive.MOST_FOUND || archive.hasMoreThan(window);
            for (var message : messages) all.addAll(of(archive, message, subscribers));
        }
        all.sort(Comparator.comparing(Delivery::sentAt));
        return new Found(all, isCut);
    }

    private static List<Delivery> of(Archive archive, Archive.Message message, List<Subscriber> subscribers)
            throws SQLException {
        var all = new ArrayList<Delivery>();
        for (var each : subscribers) {
            var fate = fateOf(archive, message, each);
            if (fate != null) all.add(of(archive, message, each.service(), each.queue(), fate));
        }
        return all.isEmpty() ? List.of(of(archive, message, archive.service(), null, null)) : all;
    }

    /** Returns null if the message is not meant for the queue. One that hears only other archives is another tenant's. */
    private static @Nullable Fate fateOf(Archive archive, Archive.Message message, Subscriber subscriber)
            throws SQLException {
        var state = subscriber.state();
        var route = message.route();
        var starts = state.starts().stream()
                .filter(each -> !each.isUnbound() && each.takes(route.exchange(), route.key()))
                .toList();
        if (starts.isEmpty() || (route.exchange().isEmpty() && !route.key().equals(state.queue()))) return null;
        var trace = subscriber
                .service()
                .query(
                        TRACE,
                        row -> Optional.ofNullable(row.getString(1)),
                        state.queue(),
                        message.source(),
                        message.id(),
                        message.times().own())
                .getFirst();
        if (trace.isPresent()) return Fate.valueOf(trace.get());
        if (!state.heals()) return Fate.NOT_HEALED;
        var cursor = state.cursorInto(archive.id(), route.exchange());
        if (cursor == null)
            return state.cursors().stream().anyMatch(each -> each.publishers().contains(message.source()))
                    ? null
                    : Fate.UNDER_WAY;
        var sentAt = message.times().sent().minusMillis(cursor.heard().offsetMillis());
        boolean isPassed =
                starts.stream().map(cursor::completeUntil).allMatch(until -> until != null && !until.isBefore(sentAt));
        if (isPassed) return Fate.NOT_OWED;
        return cursor.heard().lacking() > 0 ? Fate.MISSING : Fate.UNDER_WAY;
    }

    private static Delivery of(
            Archive archive, Archive.Message message, Service service, @Nullable String queue, @Nullable Fate fate) {
        return new Delivery(
                archive.service().name(),
                message.id(),
                message.type(),
                message.subject(),
                message.times().sent(),
                service.name(),
                queue,
                fate);
    }

    public boolean isMissing() {
        return fate == Fate.MISSING;
    }

    public boolean isUnknown() {
        return fate == Fate.NOT_HEALED || fate == Fate.FORGOTTEN;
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
        return fate == null ? "" : fate.reason();
    }
}
