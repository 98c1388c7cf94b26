package dev.tidings.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.Service;
import dev.tidings.postgres.PostgresStore;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** The doctor as the console calls it. */
class CheckupTest {

    private static final PGSimpleDataSource source = new PGSimpleDataSource();
    private static final AtomicInteger schemas = new AtomicInteger();
    private static EmbeddedDatabase database;

    private final String schema = "checked_" + schemas.incrementAndGet();
    private final Service service = new Service("shop & co", source, schema);

    @BeforeAll
    static void start(@TempDir Path directory) {
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        source.setUrl(database.jdbcUrl());
        source.setUser(database.user());
        source.setPassword(database.password());
    }

    @AfterAll
    static void stop() {
        database.close();
    }

    private void tablesWith(String sql) throws SQLException {
        PostgresStore.of(source, schema).migrate();
        service.update(sql);
    }

    private List<Finding> findings(TroubleKind kind) {
        return Doctor.examine(source, List.of(service)).findings().stream()
                .filter(finding -> finding.kind() == kind || finding.code().equals("check-failed"))
                .toList();
    }

    @Test
    void a_slow_clock_is_a_warning() throws SQLException {
        var check = new DatabaseClock(source, () -> Instant.now().minusSeconds(3600));

        assertThat(check.look()).singleElement().satisfies(found -> {
            assertThat(found.severity()).isEqualTo(Finding.Severity.WARNING);
            assertThat(found.what()).startsWith("the database's clock is ").endsWith("ahead of this machine's");
        });
    }

    @Test
    void a_count_stops_and_says_so_and_a_new_cause_still_shows() throws SQLException {
        tablesWith("""
            insert into {schema}.unhandled (queue, state, type, blocks, attempts, ended, last_failure, reason, exchange,
                                            routing_key, properties, body)
            select case when n <= 10500 then 'mails' else 'bills/€' end, 'DEAD', 'user.created', false, 1, 1, now(),
                   'malformed', '', '', '{}', '' from generate_series(1, 10501) n""");

        var findings = findings(TroubleKind.DEAD_LETTERS);

        assertThat(findings)
                .extracting(Finding::what)
                .containsExactly(
                        "dead letters of user.created: at least 9999, because: malformed",
                        "dead letters of user.created: at least 1, because: malformed");
        assertThat(findings.getLast().page())
                .startsWith(
                        "failed?service=shop+%26+co&queue=bills%2F%E2%82%AC&type=user.created&reason=malformed&cause=");
    }

    @Test
    void a_projection_is_behind_only_by_the_events_that_it_handles() throws SQLException {
        tablesWith("""
            insert into {schema}.event_projection (name, shard, shards, family, is_live, views, tables)
            values ('orders', 0, 1, 'orders', true, '{}', '{}'), ('bills', 0, 1, 'bills', true, '{}', '{}');
            insert into {schema}.event_definition values ('orders', 1, '{order.placed}'), ('bills', 1, '{bill.sent}');
            insert into {schema}.event (position, stream_type, stream_id, version, id, source, type, dataschema, time,
                                        correlation_id, data)
            select nextval('{schema}.event_position'), 'order', n, 1, n, 'urn:test',
                   case when n = 501 then 'order.placed' else 'page.seen' end, '', now() - interval '2 hours 1 minute', 'c', '{}'
              from generate_series(1, 501) n""");

        assertThat(PostgresStore.of(source, schema).parts().backlogs())
                .extracting(backlog -> backlog.name() + " " + backlog.count())
                .containsExactly("orders 1");
        assertThat(findings(TroubleKind.PROJECTION_BEHIND)).singleElement().satisfies(found -> {
            assertThat(found.subject()).isEqualTo("orders");
            assertThat(found.what()).startsWith("is behind; waiting events: 1, the oldest for 2 h ");
        });
    }

    @Test
    void instances_with_the_same_trouble_share_a_finding_and_an_expired_note_has_none() throws SQLException {
        tablesWith("""
            insert into {schema}.instance_trouble
            select instance, '{handlers-stuck}', '{projection:orders}', '{2}', '{null}', '{""}', now() + lasts
              from (values ('a', interval '-1 second'), ('b', '1 hour'), ('c', '1 hour')) notes (instance, lasts)""");

        assertThat(findings(TroubleKind.HANDLERS_STUCK)).singleElement().satisfies(found -> {
            assertThat(found.what())
                    .isEqualTo("handlers of projection:orders that do not return: 4 (instance b and 1 more)");
            assertThat(found.page()).isEqualTo("events/projection?service=shop+%26+co&name=orders");
        });
    }

    @Test
    void the_note_of_a_newer_release_is_a_warning() throws SQLException {
        tablesWith("""
            insert into {schema}.instance_trouble
            values ('a', '{moon-full}', '{tides}', '{1}', '{null}', '{high}', now() + interval '1 hour')""");

        assertThat(Doctor.examine(source, List.of(service)).findings())
                .extracting(found -> found.severity() + " " + found.what())
                .contains("WARNING moon-full tides: 1 high (instance a)");
    }
}
