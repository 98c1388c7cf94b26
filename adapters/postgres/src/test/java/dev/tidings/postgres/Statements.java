package dev.tidings.postgres;

import static dev.tidings.postgres.GrownTables.QUEUE;
import static java.util.Objects.requireNonNull;

import dev.tidings.MessageProperties;
import dev.tidings.Trouble;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaFilter;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.store.Answers;
import dev.tidings.spi.store.Attention;
import dev.tidings.spi.store.Backlog;
import dev.tidings.spi.store.Claimed;
import dev.tidings.spi.store.DeduplicationResult;
import dev.tidings.spi.store.Failure;
import dev.tidings.spi.store.Inbox.Sought;
import dev.tidings.spi.store.InboxKey;
import dev.tidings.spi.store.KeptProgress;
import dev.tidings.spi.store.KeptSaga;
import dev.tidings.spi.store.Lane;
import dev.tidings.spi.store.OutboxRecord;
import dev.tidings.spi.store.OutboxRecords.Floor;
import dev.tidings.spi.store.OutboxRecords.Limit;
import dev.tidings.spi.store.OutboxRecords.Place;
import dev.tidings.spi.store.OutboxRecords.Position;
import dev.tidings.spi.store.OutboxRecords.Settled;
import dev.tidings.spi.store.OutboxRecords.Sweep;
import dev.tidings.spi.store.PendingMessage;
import dev.tidings.spi.store.SagaStore;
import dev.tidings.spi.store.SagaStore.Definition;
import dev.tidings.spi.store.Store;
import dev.tidings.spi.store.UnhandledMessage;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The statements of a store, by name, except counts for people. Each uses a message, subject or saga of its own. */
final class Statements {

    private static final URI SOURCE = URI.create("urn:tidings:test");
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration NOW = Duration.ZERO;
    private static final List<Definition> ORDERS = List.of(new Definition("order", 1));

    private final DataSource dataSource;
    private final String schema;
    private final Store store;
    private int number;
    private long above;
    private Map<Integer, Long> epochs = Map.of();

    Statements(DataSource dataSource, String schema) {
        this.dataSource = dataSource;
        this.schema = schema;
        this.store = PostgresStore.of(dataSource, schema);
    }

    /** Sets the relay's position in each lane. */
    Statements claimingAbove(long id) {
        above = id;
        return this;
    }

    /** Includes statements for people, which each session plans again. */
    Map<String, PageCount.Work> all() {
        var all = inTheBackground();
        forPeople(all);
        return all;
    }

    Map<String, PageCount.Work> inTheBackground() {
        var all = new LinkedHashMap<String, PageCount.Work>();
        outbox(all);
        relay(all);
        schedule(all);
        inbox(all);
        unhandled(all);
        sagas(all);
        new EventStatements(dataSource, store).addTo(all);
        return all;
    }

    private void outbox(Map<String, PageCount.Work> all) {
        var parts = store.outbox();
        all.put("publish one", () -> publish(pending("p" + ++number, "p")));
        all.put("publish several", () -> publish(pending("p" + ++number, "p"), pending("p" + ++number, "p")));
        all.put("renew the leases on lanes", () -> parts.lanes().renew("me", LONG));
        all.put("give lanes back", () -> {
            parts.lanes().leave("me");
            epochs = Map.of();
        });
    }

    private void relay(Map<String, PageCount.Work> all) {
        var records = store.outbox().records();
        all.put("claim new messages", this::claimNew);
        all.put("claim new messages of one lane", () -> {
            var position = new Position(0, requireNonNull(epochs().get(0)), above, List.of(1L), Sweep.NONE);
            records.claim("me", List.of(position), new Limit(10, 1 << 20));
        });
        all.put(
                "store a floor",
                () -> records.storeFloors("me", List.of(new Floor(0, requireNonNull(epochs().get(0)), 1))));
        all.put("hold a message", () -> hold(publishAndClaim(), new OutboxRecord.Wait.For(LONG)));
        all.put("give a message up", () -> hold(publishAndClaim(), new OutboxRecord.Wait.ForAPerson()));
        all.put("remove a message", () -> remove(publishAndClaim()));
        all.put("remove a message that others wait behind", () -> {
            var subject = "f" + ++number;
            publish(pending("f" + number, subject), pending("f" + number + "b", subject));
            var rows = claimNew();
            hold(rows.get(0), new OutboxRecord.Wait.For(LONG));
            hold(rows.get(1), new OutboxRecord.Wait.Behind());
            remove(asHeld(rows.get(0)));
        });
        all.put("look for messages that wait behind nothing", () -> records.freeStranded("me", Place.FIRST));
    }

    private OutboxRecord publishAndClaim() throws SQLException {
        publish(pending("r" + ++number, "r" + number));
        return claimNew().getFirst();
    }

    private static OutboxRecord asHeld(OutboxRecord row) {
        return new OutboxRecord(row.lane(), row.id(), row.pending(), row.behind(), true, row.attempts(), row.age());
    }

    private void hold(OutboxRecord row, OutboxRecord.Wait until) throws SQLException {
        store.outbox().records().hold("me", List.of(new OutboxRecord.Held(row.key(), until, "refused")));
    }

    private void remove(OutboxRecord row) throws SQLException {
        var epoch = requireNonNull(epochs().get(row.lane()));
        store.outbox().records().remove("me", List.of(new Settled(row, epoch)));
    }

    List<OutboxRecord> claimNew() throws SQLException {
        var positions = epochs().entrySet().stream()
                .map(held -> new Position(held.getKey(), held.getValue(), above, List.of(), Sweep.NONE))
                .toList();
        return store.outbox()
                .records()
                .claim("me", positions, new Limit(10, 1 << 20))
                .rows();
    }

    /** Returns the epochs of the lanes, all of which this relay owns. */
    private Map<Integer, Long> epochs() throws SQLException {
        if (epochs.isEmpty()) {
            store.outbox().lanes().take("me", Lane.COUNT, LONG);
            epochs = store.outbox().lanes().renew("me", LONG).held();
        }
        return epochs;
    }

    private void schedule(Map<String, PageCount.Work> all) {
        var schedule = store.outbox().schedule();
        all.put("schedule a message and move it", () -> {
            scheduleNow("now" + ++number);
            schedule.move(10);
        });
        all.put("cancel a scheduled message", () -> {
            var id = "cancelled" + ++number;
            transact(connection ->
                    schedule.add(connection, pending(id, "s"), Instant.now().plusSeconds(3_600)));
            transact(connection -> schedule.cancel(connection, SOURCE, id));
        });
    }

    void scheduleNow(String id) throws SQLException {
        transact(connection -> store.outbox().schedule().add(connection, pending(id, "s"), Instant.now()));
    }

    private void inbox(Map<String, PageCount.Work> all) {
        var inbox = store.inbox();
        all.put("look for one message", () -> inbox.look(List.of(Sought.of(key("l" + ++number)))));
        all.put(
                "look for one message of a blocked subject",
                () -> inbox.look(List.of(new Sought(key("l" + ++number), "s7"))));
        all.put(
                "look for several messages",
                () -> inbox.look(IntStream.range(0, 5)
                        .mapToObj(each -> new Sought(key("l" + ++number), "free" + number))
                        .toList()));
        all.put(
                "remember a message",
                () -> transact(connection -> inbox.add(connection, List.of(key("a" + ++number)))));
        all.put(
                "remember several messages",
                () -> transact(connection -> inbox.add(connection, List.of(key("a" + ++number), key("b" + number)))));
        all.put("make a day of the inbox", this::makeDay);
        all.put("look after the inbox", () -> inbox.keep(Map.of(QUEUE, Instant.now()), Duration.ofDays(7)));
    }

    private void makeDay() throws SQLException {
        try (var connection = dataSource.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("select " + schema + ".inbox_add_day(current_date + 100 + " + ++number + ")");
        }
    }

    private void unhandled(Map<String, PageCount.Work> all) {
        var messages = store.unhandled().messages();
        var returns = store.unhandled().returns();
        all.put("keep a message that failed", () -> messages.store(message(false), failure(LONG)));
        all.put("keep a message that waits behind another", () -> messages.waitBehind(message("s7", true)));
        all.put("ask whether a subject is blocked that is not", () -> messages.waitBehind(message(true)));
        all.put("begin a message and settle it", () -> {
            var begun = requireNonNull(messages.begin(message(true), LONG));
            transact(connection -> returns.settle(connection, begun));
        });
        all.put(
                "claim, renew and release a message",
                () -> claimed(claims -> {
                    returns.renew(claims, LONG);
                    returns.release(claims);
                }));
        // Another set each time, so that the search begins at the lowest time.
        all.put(
                "find due work",
                () -> store.dueWork().find(Set.of(QUEUE), Set.of(new SagaStore.Definition("order", 1)), NOW));
        all.put("find due queues", () -> returns.dueQueues(Set.of(QUEUE, "idle" + ++number), NOW));
        all.put("recall dead letters", () -> returns.recall(QUEUE, List.of("thing.moved"), 0));
        all.put(
                "claim a message that fails again",
                () -> claimed(claims -> returns.failed(claims.getFirst(), failure(LONG))));
        all.put(
                "claim a message and settle it",
                () -> claimed(claims -> transact(connection -> returns.settle(connection, claims.getFirst()))));
    }

    private void claimed(Claims work) throws SQLException {
        store.unhandled().messages().store(message(true), failure(NOW));
        var claims = claim();
        if (!claims.isEmpty()) work.with(claims);
    }

    private interface Claims {
        void with(List<Claimed> claims) throws SQLException;
    }

    List<Claimed> claim() throws SQLException {
        return store.unhandled().returns().claim(QUEUE, 10, 1, LONG).claims();
    }

    /** Stores a failed message, and makes all recent failures due. Returns their number. */
    int failAndHurry() throws SQLException {
        store.unhandled().messages().store(message(false), failure(LONG));
        return store.unhandled().returns().retryNow(QUEUE, LONG);
    }

    List<Backlog> backlogs() {
        return store.backlogs();
    }

    List<Trouble> troubles() {
        return requireNonNull(store.troubles()).find();
    }

    Attention attention() throws SQLException {
        return store.attention();
    }

    void settle(Claimed claimed) throws SQLException {
        transact(connection -> store.unhandled().returns().settle(connection, claimed));
    }

    private void forPeople(Map<String, PageCount.Work> all) {
        var dead = store.deadLetters();
        all.put("list dead letters", () -> dead.list(UnhandledFilter.ALL, 0, 10));
        all.put("list discarded messages", () -> dead.discarded(UnhandledFilter.ALL, 0, 10));
        all.put("replay a dead letter and cancel it", () -> {
            var filter = UnhandledFilter.ALL.ids(Set.of(kept()));
            dead.replay(filter, ReplayPace.DEFAULT);
            store.retries().retryNow(filter);
            store.retries().cancel(filter, "no");
        });
        all.put("discard a dead letter", () -> dead.discard(UnhandledFilter.ALL.ids(Set.of(kept())), "no"));
        all.put("list sagas that are stuck", () -> store.sagas().list(new SagaFilter(null, SagaStatus.STUCK), 10));
        all.put("ask something of a saga and read its log", () -> {
            var id = begin(null);
            store.sagas().request(id, SagaRequest.CANCEL, "no");
            store.sagas().log(id);
        });
        all.put("ask which versions of sagas have not ended", store.sagaStore()::unended);
        all.put("list retries", () -> store.retries().list(UnhandledFilter.ALL, 0, 10));
    }

    private long kept() throws SQLException {
        var begun = requireNonNull(store.unhandled().messages().begin(message(true), LONG));
        store.unhandled().returns().failed(begun, failure(null));
        return begun.id();
    }

    private void sagas(Map<String, PageCount.Work> all) {
        var sagas = store.sagaStore();
        all.put("begin a saga, change it and put it off", () -> {
            var id = begin(Instant.now());
            transact(connection ->
                    sagas.lock(connection, id) != null && sagas.change(connection, saga(id, 0, null), null));
            transact(connection -> sagas.lockIfFree(connection, id) != null);
            sagas.putOff(id, LONG, "no");
            store.sagas().find(id);
        });
        all.put("find a saga by its key", () -> store.sagas().find("order", "k5"));
        all.put("look for sagas that are due", this::due);
        all.put(
                "ask whether a saga's command has left",
                () -> transact(connection -> sagas.mayWait(connection, SOURCE, "left" + ++number)));
        all.put("begin the timeouts of sagas", () -> {
            var ids = List.of(begin(null), begin(null));
            transact(connection -> sagas.whichMayWait(connection, SOURCE, List.of("left" + ++number, "left"))
                            .isEmpty()
                    && sagas.changeTimers(connection, sagas.timers(connection, ids)) == ids.size());
        });
        all.put(
                "keep an answer",
                () -> transact(connection -> {
                    var entry = store.answers().open(connection, "saga" + ++number, "step");
                    store.answers()
                            .keep(connection, "saga" + number, "step", entry.done(new Answers.Answer("t", "{}")));
                    return true;
                }));
    }

    UUID begin(@Nullable Instant due) throws SQLException {
        var id = UUID.randomUUID();
        transact(connection -> store.sagaStore().begin(connection, saga(id, 0, due), null));
        return id;
    }

    void end(UUID id) throws SQLException {
        transact(connection -> store.sagaStore().change(connection, saga(id, 0, null), null));
    }

    List<UUID> due() throws SQLException {
        return store.sagaStore().due(ORDERS, 10).ids();
    }

    private static KeptSaga saga(UUID id, long revision, @Nullable Instant due) {
        return new KeptSaga(
                id, "order", 1, id.toString(), SagaStatus.RUNNING, "{}", KeptProgress.NONE, due, "c", revision);
    }

    int move() throws SQLException {
        return store.outbox().schedule().move(10).count();
    }

    /** Adds messages of one subject. The first is due, and the others wait for it. */
    void chain(String subject, int length) throws SQLException {
        store.unhandled().messages().store(message(subject, true), failure(NOW));
        for (int each = 1; each < length; each++) store.unhandled().messages().waitBehind(message(subject, true));
    }

    boolean isBlocked(String subject) throws SQLException {
        return store.inbox()
                        .look(List.of(new Sought(key("l" + ++number), subject)))
                        .getFirst()
                == DeduplicationResult.BLOCKED;
    }

    private void publish(PendingMessage... messages) throws SQLException {
        transact(connection -> {
            store.outbox().outbox().add(connection, List.of(messages));
            return true;
        });
    }

    private interface InTransaction {
        Object with(Connection connection) throws SQLException;
    }

    private void transact(InTransaction work) throws SQLException {
        try (var connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            work.with(connection);
            connection.commit();
        }
    }

    private static InboxKey key(String id) {
        return new InboxKey(QUEUE, SOURCE, id, Instant.now().truncatedTo(ChronoUnit.MICROS));
    }

    private UnhandledMessage message(boolean blocks) {
        return message("u" + (number + 1), blocks);
    }

    private UnhandledMessage message(String subject, boolean blocks) {
        var incoming = new IncomingMessage(QUEUE, "things", "thing.moved", properties("u" + ++number), new byte[0]);
        return new UnhandledMessage(incoming, key("u" + number), "thing.moved", subject, "c", blocks);
    }

    private static Failure failure(@Nullable Duration after) {
        return new Failure(1, "handler-failed", "no", null, null, after);
    }

    private static PendingMessage pending(String id, String subject) {
        return new PendingMessage(
                new OutgoingMessage("things", "thing.moved", properties(id), new byte[0]), subject, true);
    }

    private static MessageProperties properties(String id) {
        return new MessageProperties(
                "text/plain", null, id, "c", null, "thing.moved", SOURCE.toString(), Instant.now(), Map.of());
    }
}
