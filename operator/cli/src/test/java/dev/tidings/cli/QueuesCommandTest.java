package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.operations.Service;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresBroker;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.ds.PGSimpleDataSource;

/** An instance reads "rung" from the queue tower. The binding "cracked" and the queue old are left over. */
@ExtendWith(Parts.Extension.class)
@Tag("faults")
class QueuesCommandTest {
    private static final String DISCARD = " --discard --because obsolete";

    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private Operator operator = Operator.withoutEnvironment();

    /** Each test has its own database, because the doctor would find these queues in other tests. */
    @BeforeEach
    void leaveSomethingOver(Parts parts) throws SQLException {
        var name = "left_" + UUID.randomUUID().toString().replace("-", "");
        parts.execute("create database " + name);
        var url = "jdbc:postgresql://127.0.0.1:" + parts.database().port() + "/" + name;
        source.setUrl(url);
        source.setUser(parts.database().user());
        source.setPassword(parts.database().password());
        operator = parts.atDatabase().with("TIDINGS_DATABASE_URL", url);
        execute(Migrations.script("tidings"));
        execute(PostgresBroker.script(PostgresBroker.DEFAULT_SCHEMA));
        execute("""
            select tidings_broker.declare_topology('{bells}', '{tower,tower.dlq,old,old.dlq}', '{}',
                '{bells,bells,bells}', '{tower,tower,old}', '{rung,cracked,cast}', '{null,null,null}');
            insert into tidings.service_queue values ('urn:a', 'tower', null, true), ('urn:a', 'old', null, true);
            insert into tidings.service_binding values ('urn:a', 'tower', 'rung', 'bells', 'rung'),
                ('urn:a', 'tower', 'cracked', 'bells', 'cracked'), ('urn:a', 'old', 'cast', 'bells', 'cast');
            insert into tidings.service_declaration values ('one', 'urn:a', 'postgresql', '{tower}', '{}',
                '{tower rung bells rung}', false, now() + interval '1 day')""");
    }

    @Test
    void messages_are_discarded_only_with_consent_also_if_their_type_has_two_keys() throws SQLException {
        execute("insert into tidings.service_binding values ('urn:a', 'tower', 'cracked', 'bells', 'split')");
        block("tower", "cracked");
        block("tower", "rung");
        assertThat(operator.run("queues", "list").out()).containsPattern("tower +bindings +1 +0 +0 +cracked");
        assertEnds("queues unbind tower", 3, "tidings queues unbind tower --discard --because TEXT");
        assertEnds("queues unbind tower --discard", 2, "needs a reason");
        assertEnds("queues unbind tower --type rung", 3, "no leftover binding of rung");
        assertEnds("contracts retire tower", 0, "Retired");
        assertThat(column("pattern from tidings_broker.binding")).contains("cracked");

        assertEnds("queues unbind tower" + DISCARD, 0, "Discarded messages: 1.");

        assertThat(column("pattern from tidings_broker.binding")).containsExactlyInAnyOrder("rung", "cast");
        assertThat(column("state from tidings.unhandled order by id")).containsExactly("DISCARDED", "RETRY");
        assertThat(column("why from tidings.operator_audit")).containsExactlyInAnyOrder("", "obsolete");
    }

    @Test
    void a_key_that_another_handler_needs_stays_bound() throws SQLException {
        execute("insert into tidings.service_binding values ('urn:a', 'tower', 'tolled', 'bells', 'rung')");

        assertEnds("queues unbind tower --type tolled", 3, "More can come");
        assertEnds("queues unbind tower --type tolled" + DISCARD, 0, "Unbound from tower: tolled.");

        assertThat(column("pattern from tidings_broker.binding")).contains("rung", "cracked");
    }

    @Test
    void a_leftover_queue_is_a_problem_only_with_messages_and_the_remedy_removes_it() throws SQLException {
        assertThat(operator.doctor().notes()).anyMatch(each -> each.contains("queue old: is left over"));
        execute("select tidings_broker.publish(null, '{bells}', '{cast}', array['{}'], '{a}')");
        block("old", "cast");
        assertThat(operator.doctor().remedies())
                .anyMatch(each -> each.contains(".formerly(\"old\")") && each.endsWith("queues remove old"));
        assertEnds("queues remove old", 3, "1 in the store, 1 on the broker");

        assertEnds("queues remove old" + DISCARD, 0, "Discarded messages: 2.");

        assertThat(column("name from tidings_broker.queue")).containsExactlyInAnyOrder("tower", "tower.dlq");
        assertThat(operator.doctor().out()).doesNotContain("queue old");
        assertEnds("dlq list --discarded", 0, "old");
    }

    @Test
    void a_move_keeps_its_records_and_only_one_that_has_not_begun_can_be_given_up() throws SQLException {
        execute("""
        insert into tidings.service_queue values ('urn:a', 'new', null, true);
        update tidings.service_declaration set queues = '{tower,new}', held = '{new}', bindings = bindings || '{new cast bells cast}';
        select tidings_broker.publish(null, '{bells}', '{cast}', array['{}'], '{a}')""");
        assertThat(operator.doctor().findings()).noneMatch(each -> each.matches(".* queue (old|new):.*"));
        for (var call : List.of("queues remove old" + DISCARD, "queues unbind old" + DISCARD, "contracts retire old"))
            assertEnds(call, 3, "takes part in a move");
        execute("update tidings.service_binding set is_leaving = queue = 'old'");
        assertEnds("queues forget old", 3, "has begun");
        execute("update tidings.service_binding set is_leaving = false");

        assertEnds("queues forget old", 0, "Forgotten");

        assertThat(column("pattern from tidings_broker.binding")).contains("cast");
    }

    @Test
    void a_queue_that_somebody_needs_stays() throws SQLException {
        assertEnds("queues remove tower" + DISCARD, 3, "is in use");
        assertEnds("queues remove tower.dlq" + DISCARD, 3, "holds dead letters");
        execute("""
        insert into tidings.service_queue values ('urn:a', 'saga.peal.1.replies', 'peal', true), ('urn:a', 'saga.peal.2.replies', 'peal', true);
        insert into tidings.saga (id, name, version, key, status, state, progress, correlation_id)
        values (gen_random_uuid(), 'peal', 2, 'a', 'RUNNING', '{}', '{}', 'a')""");
        assertEnds("queues remove saga.peal.2.replies" + DISCARD, 3, "open sagas");
        assertEnds("queues remove saga.peal.1.replies", 0, "Removed");
        execute(Migrations.script("neighbour"));
        execute("""
        insert into neighbour.service_queue values ('urn:b', 'old', null, true);
        insert into neighbour.service_binding values ('urn:b', 'old', 'cast', 'bells', 'cast')""");
        assertEnds("queues remove old --schema tidings", 3, "schema neighbour");
        assertEnds("queues unbind old --schema tidings", 3, "schema neighbour");
        assertEnds("queues forget old", 0, "Schema tidings: Forgotten");
        assertEnds("queues remove old", 3, "does not run now");
    }

    @Test
    void a_retired_service_loses_its_queue_in_two_steps() throws SQLException {
        execute("delete from tidings.service_declaration");

        assertEnds("queues remove tower", 3, "queues forget tower");
        assertEnds("queues forget tower", 0, "Forgotten");
        assertEnds("queues remove tower", 3, "another service may need it");
        assertEnds("queues remove tower" + DISCARD, 0, "Removed");
    }

    @Test
    void a_wrong_broker_is_no_evidence_that_a_queue_is_gone(Parts parts) throws SQLException {
        operator = operator.with("TIDINGS_BROKER_URI", parts.broker().uri().toString());
        execute("insert into tidings.service_revision (transport) values ('postgresql')");

        assertEnds("queues remove old" + DISCARD, 1, "uses postgresql, not rabbitmq");
        assertEnds("queues list --json", 1, "whyUnknown");
    }

    @Test
    void a_verb_names_the_migrations_that_old_tables_lack() throws SQLException {
        execute("""
        drop table tidings.operator_note;
        create or replace function tidings.store_last_migration() returns int language sql as 'select 31'""");

        assertEnds("queues list", 1, "--after 31");
    }

    @Test
    void scheduled_and_outbox_rows_count_in_each_named_database(Parts parts) throws SQLException {
        var unsent = """
        insert into tidings.scheduled (source, message_id, due_at, lane, must_route, exchange, routing_key, type, time,
                                       media_type, correlation_id, body)
        select 'urn:b', key, now() + interval '14 days', 1, false, exchange, key, type, now(), '', '', ''
          from (values ('bells', 'cracked', 'cracked'), ('bells', 'rung', 'rung'), ('', 'old', 'cast')) v (exchange, key, type);
        insert into tidings.outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time,
                                    media_type, correlation_id, body)
        values (1, 1, false, 'bells', 'cast', '1', 'urn:b', 'cast', now(), '', '', '')""";
        var own = operator;
        execute(unsent);
        var first = source.getUrl();
        leaveSomethingOver(parts);
        operator = operator.with("TIDINGS_DATABASE_URL_2", first)
                .with("TIDINGS_DATABASE_USER_2", parts.database().user())
                .with("TIDINGS_DATABASE_PASSWORD_2", parts.database().password());
        execute(unsent);

        assertThat(own.run("queues", "list").out())
                .containsPattern("tower +bindings +0 +0 +0 +cracked +1")
                .contains("queues forget QUEUE", "name the publisher's database in TIDINGS_DATABASE_URL_2");
        assertEnds("queues unbind tower", 3, "Scheduled or in an outbox: 2.");
        assertEnds("queues remove old", 3, "Scheduled or in an outbox: 4.");
        execute("delete from tidings.scheduled");
        operator = operator.with("TIDINGS_DATABASE_PASSWORD_2", "wrong");
        assertEnds("queues unbind tower", 3, "An unknown number may be scheduled");
        assertEnds("queues unbind tower" + DISCARD, 0, "Unbound");
    }

    private void assertEnds(String call, int exitCode, String text) {
        var outcome = operator.run(call.split(" "));
        assertThat(outcome.out() + outcome.err()).as(call).contains(text);
        assertThat(outcome.exitCode()).as(call).isEqualTo(exitCode);
    }

    private void block(String queue, String type) throws SQLException {
        new Service("tidings", source, "tidings").update("""
        insert into {schema}.unhandled (queue, type, state, subject, blocks, attempts, ended, exchange, routing_key, properties, body)
        values (?, ?, 'BEHIND', 'big ben', true, 0, 0, 'bells', ?, '{}', '')""", queue, type, type);
    }

    private List<String> column(String selection) throws SQLException {
        return new Service("tidings", source, "tidings").query("select " + selection, row -> row.getString(1));
    }

    private void execute(String sql) throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
