package dev.tidings.torture.change;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.QueueSession;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueRefusal;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the tables of one service, and runs the commands that its troubles name. */
final class Operator {

    private static final Logger log = LoggerFactory.getLogger(Operator.class);

    private static final String RECORD = """
            select concat_ws(' ', queue, type, is_leaving, renamed_from) from {schema}.service_binding
            union all select queue from {schema}.service_queue
            union all select concat_ws(' ', queue, former, type) from {schema}.service_link
            order by 1""";

    private static final String PARTLY_HANDLED = """
            select id, (convert_from(body, 'UTF8')::jsonb ->> 'number')::int from {schema}.unhandled
             where state = 'DEAD' and reason = 'partly-handled'""";

    private static final String BY_HAND = """
            insert into {schema}.{table} (number, handler)
            select ?, 'by hand' where not exists (select from {schema}.{table} where number = ?)""";

    private final Service service;
    private final QueueAdmin admin;
    private final Leftovers leftovers;

    Operator(String name, DataSource database, Broker broker) throws SQLException {
        PostgresStore.of(database, name).migrate();
        service = new Service(name, database, name);
        admin = broker.admin().queues();
        leftovers = new Leftovers(service, unused -> new QueueSession(broker.system(), List.of(admin), () -> {}));
        service.update(
                "create table {schema}.effect (id serial, number int, handler text, at timestamptz default clock_timestamp())");
        service.update("create table {schema}.mail (number int, handler text)");
    }

    List<Integer> effects() throws SQLException {
        return numbers("effect where number < " + Reminders.FIRST + " order by id");
    }

    List<Integer> reminded() throws SQLException {
        return numbers("effect where number >= " + Reminders.FIRST);
    }

    List<Integer> mails() throws SQLException {
        return numbers("mail");
    }

    private List<Integer> numbers(String rows) throws SQLException {
        return service.query("select number from {schema}." + rows, row -> row.getInt(1));
    }

    /** Does the missing part of each partly handled event by hand, and discards it, as its dead letter says. */
    int finishByHand() throws SQLException {
        var letters = service.query(PARTLY_HANDLED, row -> Map.entry(row.getLong(1), row.getInt(2)));
        for (var letter : letters) {
            for (var table : List.of("effect", "mail"))
                service.update(BY_HAND.replace("{table}", table), letter.getValue(), letter.getValue());
            service.store().deadLetters().discard(UnhandledFilter.ALL.ids(Set.of(letter.getKey())), "done by hand");
        }
        return letters.size();
    }

    /** Returns whether {@code tidings queues VERB QUEUE} would tell of scheduled messages. */
    boolean isToldOfScheduled(String queue) throws SQLException {
        return leftovers.list().stream()
                .anyMatch(each -> each.queue().equals(queue) && each.waiting().contains("Scheduled"));
    }

    /** Returns the effects and the stored messages, for a person who looks for the cause of a violation. */
    List<String> evidence() throws SQLException {
        return Version.join(
                texts("select e::text from {schema}.effect e order by id"),
                texts(
                        "select concat_ws(' ', queue, type, subject, state, reason, due_at) from {schema}.unhandled order by id"));
    }

    /** Returns what a refused version must leave alone: the record, and which of its queues exist. */
    List<String> state(Version version) throws SQLException {
        return Version.join(
                texts(RECORD),
                version.queues().stream()
                        .map(each -> each.name() + (admin.depthOf(each.name()) == null ? " is missing" : " exists"))
                        .toList());
    }

    boolean isMoving() throws SQLException {
        return has("service_binding where is_leaving");
    }

    boolean awaitsMove() throws SQLException {
        return has("service_running() where held <> '{}'");
    }

    boolean hasStoredMessages() throws SQLException {
        return has("unhandled where state <> 'DISCARDED'");
    }

    /** Returns whether a saga that this version knows is open, although its last event is before {@code until}. */
    boolean hasLateSagas(Version version, int until) throws SQLException {
        return has("saga where status <> 'COMPLETED' and version <= " + version.saga() + " and key::int < "
                + (until - Event.TYPES.size()));
    }

    /** Runs {@code tidings queues VERB QUEUE}, and agrees to discard messages. Returns false if it is refused. */
    boolean run(String verb, String queue) throws SQLException {
        var consent = new Leftovers.Consent("torture", "its handler was removed", true);
        try {
            if (verb.equals("remove")) leftovers.remove(queue, consent);
            else leftovers.unbind(queue, null, consent);
            return true;
        } catch (QueueRefusal | UnreachableException e) { // the trouble stays, so the command is tried again
            log.warn("queues {} {} refused: {}", verb, queue, e.getMessage());
            return false;
        }
    }

    private boolean has(String rows) throws SQLException {
        return !texts("select '' from {schema}." + rows + " limit 1").isEmpty();
    }

    private List<String> texts(String sql) throws SQLException {
        return service.query(sql, row -> row.getString(1));
    }
}
