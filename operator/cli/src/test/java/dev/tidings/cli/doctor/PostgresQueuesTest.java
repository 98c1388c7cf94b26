package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.Operator;
import dev.tidings.cli.Parts;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.ds.PGSimpleDataSource;

/** Each test has its own database, because the doctor would find these queues in other tests. */
@ExtendWith(Parts.Extension.class)
@Tag("release-large")
class PostgresQueuesTest {

    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private Operator operator = Operator.withoutEnvironment();
    private String url = "";

    @BeforeEach
    void fillAQueue(Parts parts) throws SQLException {
        var name = "queues_" + UUID.randomUUID().toString().replace("-", "");
        parts.execute("create database " + name);
        url = "jdbc:postgresql://127.0.0.1:" + parts.database().port() + "/" + name;
        source.setUrl(url);
        source.setUser(parts.database().user());
        source.setPassword(parts.database().password());
        operator = parts.atDatabase().with("TIDINGS_DATABASE_URL", url);
        execute(operator.run("schema").out());
        execute(operator.run("schema", "--broker").out());
        execute("""
            select tidings_broker.declare_topology('{bells}', '{tower,tower.dlq}', '{}',
                                                   '{bells}', '{tower}', '{rung}', '{null}');
            select tidings_broker.publish(null, '{bells,bells}', '{rung,rung}', array['{}', '{}'], '{a,b}');
            update tidings_broker.message set published_at = now() - interval '2 days'""");
    }

    @Test
    void a_forgotten_queue_has_its_depth_and_age_until_the_remedy_deletes_it() throws SQLException {
        var outcome = operator.doctor();

        assertThat(outcome.findings("queue-unconsumed"))
                .containsExactly(
                        "error queue-unconsumed queue tower: no consumer; waiting messages: 2, the oldest for 2 d 0 h; bound to bells:rung");
        var drop = "select tidings_broker.drop_queue('tower');";
        assertThat(outcome.out()).contains(drop).doesNotContainIgnoringCase("rabbit", "--management", "tables-missing");

        execute(drop);

        assertThat(operator.doctor().findings("queue-unconsumed")).isEmpty();
        assertThat(operator.doctor("--queue", "tower").findings("queue-missing"))
                .hasSize(1);
    }

    @Test
    void a_consumed_queue_with_an_old_message_is_late() throws SQLException {
        execute("""
            select tidings_broker.replace_session(null, gen_random_uuid(), 3600000);
            select tidings_broker.subscribe(id, id, 'tower', false, null, null, null) from tidings_broker.session""");

        assertThat(operator.doctor().findings("queue-late"))
                .containsExactly("warning queue-late queue tower: its oldest message has waited for 2 d 0 h");
    }

    @Test
    void a_view_of_one_of_several_services_leaves_unknown_queues_out() throws SQLException {
        execute(operator.run("schema", "--schema", "neighbour").out());

        assertThat(operator.doctor("--schema", "tidings").out()).doesNotContain("tower");
    }

    @Test
    void a_separate_database_has_its_own_variables(Parts parts) {
        var shared = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_POSTGRES_URL", url)
                .with("TIDINGS_BROKER_POSTGRES_USERNAME", parts.database().user())
                .with("TIDINGS_BROKER_POSTGRES_PASSWORD", parts.database().password());

        assertThat(shared.doctor().findings("queue-unconsumed")).hasSize(1);
        assertThat(shared.with("TIDINGS_BROKER_POSTGRES_URL", url + "_absent")
                        .doctor()
                        .out())
                .contains("name in TIDINGS_BROKER_POSTGRES_URL");
        assertThat(shared.with("TIDINGS_BROKER_POSTGRES_URL", parts.database().jdbcUrl())
                        .doctor()
                        .out())
                .contains("schema --broker");
    }

    private void execute(String sql) throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
