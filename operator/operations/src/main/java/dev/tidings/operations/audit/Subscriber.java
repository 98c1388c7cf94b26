package dev.tidings.operations.audit;

import dev.tidings.internal.bridge.BridgeNotes;
import dev.tidings.internal.store.ArchiveRecords.Evidence;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One queue of a service, and what its tables say of archived messages. Not thread-safe. */
final class Subscriber {

    /** Covers deliveries on their way, a consumer whose connection hangs, and clocks that disagree. */
    private static final Duration MARGIN = TroubleKind.LATE_AFTER;

    /** A start binds a queue and records the binding within this time. */
    private static final Duration UNTIL_RECORDED = Duration.ofSeconds(10);

    /** Precedes a source in {@code archive_loss} if a person has said that a handler is new. */
    static final String BEFORE_BINDING = "before binding: ";

    private static final int MOST_ADDRESSES = 10_000;

    private static final String QUEUES = """
        select distinct on (q.queue) q.queue, q.saga, a.evidence, a.ordering = 'BLOCK', a.takes_lists,
               greatest(a.passed, 'epoch'), a.moved_at > now() - interval '1 minute',
               exists (select from {schema}.service_running() r where q.queue = any(r.queues))
                   and not exists (select from {schema}.subscription_pause p where p.queue = q.queue),
               greatest(a.proves_since, 'epoch'),
               greatest(least((to_jsonb(a) ->> 'bound_since')::timestamptz, '9999-01-01'), 'epoch'),
               to_jsonb(a) ->> 'bound_since' is not null,
               a.passed > now() - interval '30 seconds', now()
          from {schema}.service_queue q left join {schema}.archive_queue a using (queue)
         where q.is_lasting order by q.queue""";

    private static final String BINDINGS = """
        select type, exchange, routing_key, %s,
               case when exists (select from {schema}.service_link l where l.queue = b.queue and l.type in (b.type, 'part of ' || b.type, 'branch of ' || b.type))
                    then 'epoch' else greatest(recorded_at, 'epoch') end
          from {schema}.service_binding b where queue = ?""".formatted(Periods.sql("expected"));

    /**
     * One statement, because a message moves from unhandled to the inbox. A queue shares the inbox with those whose
     * work it continues, and with those that it was split from or into. An unreadable message has its id only in its properties. The product of an interval is not exact
     * centuries away from 1970, but {@code inbox_knows} needs no time.
     */
    private static final String LOOK_UP = """
        with recursive own (queue) as (select ?::text),
        family (queue, type) as (
            select queue, null::text from own
            union
            select case when l.queue = f.queue then l.former else l.queue end, l.type
              from family f join {schema}.service_link l on f.queue in (l.queue, l.former) and l.type = coalesce(f.type, l.type)
             where l.type !~ '^(part|branch) of '),
        kin (queue, type) as materialized (
            table family
            union
            select case when l.queue = f.queue then l.former else l.queue end, substring(l.type from ' of (.*)')
              from family f join {schema}.service_link l on f.queue in (l.queue, l.former) and l.type ~ '^(part|branch) of '),
        unreadable (states) as materialized (
            select jsonb_object_agg(coalesce(properties ->> 'messageId', ''), state)
              from {schema}.unhandled where queue = (table own) and source is null)
        select coalesce(
                   (select 'HANDLED' from {schema}.inbox i
                     where i.consumer = (table own) and i.source = k.source and i.id = k.id and i.time = k.time limit 1),
                   (select coalesce(case when {schema}.inbox_knows(f.queue, k.source, k.id) then 'HANDLED' end,
                                    (select u.state from {schema}.unhandled u
                                      where u.queue = f.queue and u.source = k.source and u.message_id = k.id))
                      from kin f where coalesce(f.type, '') in ('', k.type) order by 1 limit 1),
                   (table unreadable) ->> k.id,
                   case when k.time < (select forgotten_before from {schema}.inbox_horizon) then 'FORGOTTEN' end,
                   'ABSENT')
          from (select *, timestamptz 'epoch' + micros * interval '1 microsecond' as time
                  from unnest(?::text[], ?::text[], ?::bigint[], ?::text[]) with ordinality m (source, id, micros, type, number)) k
         order by k.number""";

    /** Equal ids prove nothing, because another tenant may have them too. */
    private static final String ARRIVED = """
        with own (queues) as materialized (
            select array(select former from {schema}.service_link where queue = n.name) || n.name from (select ?::text) n (name))
        select k.number
          from (select *, timestamptz 'epoch' + micros * interval '1 microsecond' as time
                  from unnest(?::text[], ?::text[], ?::bigint[]) with ordinality m (source, id, micros, number)) k, own
         where (select true from {schema}.inbox i
                 where i.consumer = any(own.queues) and i.source = k.source and i.id = k.id and i.time = k.time limit 1)
            or (select true from {schema}.unhandled u
                 where u.queue = any(own.queues) and u.source = k.source and u.message_id = k.id and u.time = k.time limit 1)
         order by k.number""";

    private static final String SETTLED =
            "select source, greatest(settled_until, 'epoch') from {schema}.archive_loss where queue = ?";

    private static final String LOST_UNTIL = """
        select lost_until from {schema}.service_topology where kind = 'queue' and name = ? and lost_since is not null""";

    private static final String BROADCASTS = """
        select b.type, b.exchange, b.routing_key from {schema}.service_binding b join {schema}.service_queue q using (source, queue)
         where not q.is_lasting""";

    private static final String SOURCES = """
        with recursive seen (source) as (
            select ''
            union all
            select (select i.source from {schema}.inbox i where i.consumer = ? and i.source > s.source order by i.source limit 1)
              from seen s where s.source is not null)
        select source from seen where source <> '' limit 100""";

    private static final String ACCEPTED = "select from {schema}.service_broker_note where key = any(?::text[])";

    private static final String FORMERS =
            "select former from {schema}.service_link where queue = ? and type !~ '^(part|branch) of '";

    private final Service service;
    private final Set<String> formers;
    private final State state;
    private final List<Binding> bindings;
    private final Periods stable;
    private final Map<Archived.Address, List<Binding>> routes = new HashMap<>();
    private final Places places;
    private final boolean keepsMarks;
    private final Map<String, Instant> settled = new HashMap<>();
    private final Instant lostUntil;
    private boolean wasBoundEarlier;

    /**
     * @param evidence null if the service does not have the archive's setting
     * @param isOrdered whether a stored message holds up the later ones of its subject
     * @param passed the queue holds no message from before this time
     * @param isAdvancing whether that time has risen lately
     * @param boundSince from this time on, Tidings is known to have made the bindings
     * @param knowsBinder false if only an earlier release has run
     * @param hasCaughtUp whether it has lately been read to its end
     * @param at the time of the database
     */
    record State(
            String queue,
            @Nullable String saga,
            @Nullable Evidence evidence,
            boolean isOrdered,
            boolean takesLists,
            Instant passed,
            boolean isAdvancing,
            boolean isRunning,
            Instant provesSince,
            Instant boundSince,
            boolean knowsBinder,
            boolean hasCaughtUp,
            Instant at) {

        boolean isUpToDate() {
            return isRunning && hasCaughtUp;
        }
    }

    record Binding(String type, String exchange, KeyPattern key, Periods expected, Instant recordedAt) {

        boolean matches(Archived.Address address) {
            return exchange.equals(address.exchange()) && key.matches(address.routingKey());
        }
    }

    private Subscriber(Service service, State state, Periods stable, Places places) throws SQLException {
        this.service = service;
        this.formers = Set.copyOf(service.query(FORMERS, row -> row.getString(1), state.queue()));
        this.places = places;
        this.lostUntil = Archive.mayRead(service, "service_topology")
                ? service.query(LOST_UNTIL, row -> Archive.timeIn(row, 1), state.queue()).stream()
                        .max(Instant::compareTo)
                        .orElse(Instant.EPOCH)
                : Instant.EPOCH;
        this.keepsMarks = Archive.mayRead(service, "archive_loss");
        if (keepsMarks)
            for (var each :
                    service.query(SETTLED, row -> Map.entry(row.getString(1), Archive.timeIn(row, 2)), state.queue()))
                settled.put(each.getKey(), each.getValue());
        this.state = state;
        this.stable = stable;
        this.bindings = service.query(
                BINDINGS,
                row -> new Binding(
                        row.getString(1),
                        row.getString(2),
                        new KeyPattern(row.getString(3)),
                        Periods.read(row, 4),
                        Archive.timeIn(row, 5)),
                state.queue());
    }

    /** @param archive null if the service keeps none */
    static List<Subscriber> allOf(Service service, @Nullable Archive archive) throws SQLException {
        var stable = archive == null ? Periods.NONE : archive.stable();
        var places = archive == null ? Places.NONE : archive.places();
        var all = new ArrayList<Subscriber>();
        for (var state : service.query(QUEUES, Subscriber::read))
            all.add(new Subscriber(service, state, stable, places));
        return all;
    }

    static List<Binding> broadcastsOf(Service service) throws SQLException {
        return service.query(
                BROADCASTS,
                row -> new Binding(
                        row.getString(1),
                        row.getString(2),
                        new KeyPattern(row.getString(3)),
                        Periods.NONE,
                        Instant.EPOCH));
    }

    private static State read(ResultSet row) throws SQLException {
        var evidence = row.getString(3);
        return new State(
                row.getString(1),
                row.getString(2),
                evidence == null ? null : Evidence.valueOf(evidence),
                row.getBoolean(4),
                row.getBoolean(5),
                Archive.timeIn(row, 6),
                row.getBoolean(7),
                row.getBoolean(8),
                Archive.timeIn(row, 9),
                Archive.timeIn(row, 10),
                row.getBoolean(11),
                row.getBoolean(12),
                Archive.timeIn(row, 13));
    }

    Service service() {
        return service;
    }

    String queue() {
        return state.queue();
    }

    State state() {
        return state;
    }

    List<Binding> bindings() {
        return bindings;
    }

    /** Returns the types of its handlers. An empty one stands for a pattern. */
    List<String> types() {
        return bindings.stream().map(Binding::type).distinct().sorted().toList();
    }

    Places places() {
        return places;
    }

    /** Returns whether its tables are new enough for marks and losses. */
    boolean keepsMarks() {
        return keepsMarks;
    }

    /** Returns whether somebody else may have made its bindings at some time. */
    boolean isBoundByOthers() {
        return state.boundSince().isAfter(Instant.EPOCH);
    }

    /** Returns whether an audit has ever noted a loss of this publisher. */
    boolean hasLossesOf(String source) {
        return settled.containsKey(source);
    }

    boolean isSettled(String source, Instant time) {
        return !time.isAfter(settled.getOrDefault(source, Instant.MIN));
    }

    /** Returns those of the messages of which the queue has got this very copy. */
    List<Archived> arrivedAmong(List<Archived> messages) throws SQLException {
        if (messages.isEmpty()) return List.of();
        return ByIndex.read(
                service,
                bound -> bound.query(
                        ARRIVED,
                        row -> messages.get(row.getInt(1) - 1),
                        queue(),
                        texts(messages, Archived::source),
                        texts(messages, Archived::id),
                        timesOf(messages)));
    }

    private static long[] timesOf(List<Archived> messages) {
        return messages.stream().mapToLong(each -> EpochMicros.of(each.time())).toArray();
    }

    /** Returns the publishers of the messages that the inbox remembers. */
    List<String> sources() throws SQLException {
        return ByIndex.read(service, bound -> bound.query(SOURCES, row -> row.getString(1), queue()));
    }

    /** Returns whether the queue has got an archived message from before its binding, whose record a restore has lost. */
    boolean wasBoundEarlier() {
        return wasBoundEarlier;
    }

    boolean isRunningNow() throws SQLException {
        return service.query(QUEUES, Subscriber::read).stream()
                .anyMatch(each -> each.queue().equals(queue()) && each.isRunning());
    }

    boolean gets(Archived.Address address) {
        return !bindingsOf(address).isEmpty();
    }

    private List<Binding> bindingsOf(Archived.Address address) {
        if (address.exchange().isEmpty()) return isAddressed(address) ? bindings : List.of();
        if (routes.size() > MOST_ADDRESSES) routes.clear();
        return routes.computeIfAbsent(
                address,
                any -> bindings.stream().filter(each -> each.matches(address)).toList());
    }

    /** A message that names its queue, such as an accepted one, follows it to a new name. */
    private boolean isAddressed(Archived.Address address) {
        return address.routingKey().equals(queue())
                || (formers.contains(address.routingKey()) && types().contains(address.type()));
    }

    /** Returns whether its service has got messages of this publisher through a bridge. */
    boolean hasAcceptedFrom(Archive archive) throws SQLException {
        Object keys = archive.sources().stream()
                .map(source -> BridgeNotes.ACCEPTED_FROM + source)
                .toArray(String[]::new);
        return Archive.mayRead(service, "service_broker_note")
                && !service.query(ACCEPTED, row -> true, keys).isEmpty();
    }

    /** Returns whether the message can no longer come from the broker. */
    boolean hasPassed(Archived message) {
        return message.sentAt().plus(MARGIN).isBefore(state.passed());
    }

    /** Returns whether a handler may have published random ids for the message. */
    boolean hadRandomIds(Archived message) {
        return (!stable.contain(message.sentAt()) || message.sentAt().isBefore(state.provesSince()))
                && !isBefore(bindingsOf(message.address()), message);
    }

    private static boolean isBefore(List<Binding> some, Archived message) {
        return some.stream().allMatch(each -> message.sentAt().isBefore(each.recordedAt()));
    }

    /** Returns whether the broker is known to have had a binding for the message. */
    boolean wasBoundFor(Archived message, Way way) {
        return message.address().exchange().isEmpty()
                || !message.createdAt().isBefore(state.boundSince())
                || (state.knowsBinder() ? way.hasCarried(message) : way.hasEverCarried(message));
    }

    /** Returns a fate for each of these messages, which the queue {@linkplain #gets gets} if its declaration is true. */
    List<Fate> fatesOf(List<Archived> messages) throws SQLException {
        if (messages.isEmpty()) return List.of();
        var found = ByIndex.read(
                service,
                bound -> bound.query(
                        LOOK_UP,
                        row -> row.getString(1),
                        queue(),
                        texts(messages, Archived::source),
                        texts(messages, Archived::id),
                        timesOf(messages),
                        texts(messages, each -> each.address().type())));
        var fates = new ArrayList<Fate>(messages.size());
        for (var each : found)
            fates.add(
                    switch (each) {
                        case "HANDLED" -> Fate.HANDLED;
                        case "DEAD" -> Fate.PARKED;
                        case "DISCARDED" -> Fate.DISCARDED;
                        case "RETRY", "BEHIND" -> Fate.STORED;
                        default -> withoutTrace(messages.get(fates.size()), each.equals("FORGOTTEN"));
                    });
        for (int i = 0; i < fates.size() && !wasBoundEarlier; i++)
            wasBoundEarlier = fates.get(i) == Fate.HANDLED
                    && isUnrecorded(messages.get(i))
                    && !isSettled(
                            BEFORE_BINDING + messages.get(i).source(),
                            messages.get(i).sentAt());
        return fates;
    }

    private boolean isUnrecorded(Archived message) {
        for (var each : bindingsOf(message.address()))
            if (!message.sentAt().plus(UNTIL_RECORDED).isBefore(each.recordedAt())
                    || each.expected().contain(message.createdAt())) return false;
        return true;
    }

    static String[] texts(List<Archived> messages, Function<Archived, Object> column) {
        return messages.stream().map(column).map(Object::toString).toArray(String[]::new);
    }

    private boolean mayBeUnrecorded(List<Binding> own, Archived message) {
        return !isSettled(BEFORE_BINDING + message.source(), message.sentAt())
                && own.stream().anyMatch(each -> places.mayHaveForgotten(each.recordedAt(), message.sentAt()));
    }

    private Fate withoutTrace(Archived message, boolean isForgotten) {
        var own = bindingsOf(message.address());
        boolean isExpected = own.stream().anyMatch(each -> each.expected().contain(message.createdAt()));
        if (isBefore(own, message)
                && (!isExpected || message.address().isCommand())
                && (!isForgotten || isBefore(bindings, message)))
            return mayBeUnrecorded(own, message) ? Fate.UNRECORDED : Fate.BEFORE_BINDING;
        if (!message.isPromised()) return Fate.DISCARDED;
        if (state.evidence() == Evidence.NONE) return Fate.NO_INBOX;
        if (isForgotten) return Fate.FORGOTTEN;
        if (!isExpected || (state.evidence() == Evidence.RECEIPTS && hadRandomIds(message))) return Fate.UNWATCHED;
        if (hasPassed(message)) return Fate.MISSING;
        if (message.sentAt().isBefore(lostUntil)) return Fate.QUEUE_LOST;
        return state.isRunning() && state.isAdvancing() ? Fate.ON_BROKER : Fate.UNREAD;
    }
}
