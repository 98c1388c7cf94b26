package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.postgres.fixtures.World;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ArchiveTest {

    private static final String OUTBOX = """
        insert into {schema}.outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time, media_type, correlation_id, body)
        values (0, 1, false, 'e', 'k', 'm', 'urn:shop', 't', now(), 'text/plain', 'c', 'body')""";

    /** A thousand messages of 1 KiB that do not compress. */
    private static final String THOUSAND = """
        insert into {schema}.archive (created_at, lane, id, sent_at, is_promised, must_route, exchange, routing_key, message_id, source,
                                      type, time, media_type, correlation_id, body)
        select now(), 0, n, clock_timestamp(), true, false, 'e', 'k', gen_random_uuid(), 'urn:shop', 't', now(), 'text/plain',
               gen_random_uuid(), (select string_agg(sha512(int4send(n * 16 + part)), '') from generate_series(0, 15) part)
          from generate_series(1, 1000) n""";

    @RegisterExtension
    final World world = new World();

    private ArchiveRecords.View report(String source, ArchiveSettings settings) {
        return requireNonNull(world.store().archive().report("one", URI.create(source), settings));
    }

    private Instant seal() {
        return world.time("select {schema}.archive_seal('0')");
    }

    @Test
    void a_list_does_not_pass_a_message_that_commits_late() throws SQLException {
        world.execute(OUTBOX);
        Instant whileOpen;
        try (var late = world.dataSource().getConnection();
                var statement = late.createStatement()) {
            late.setAutoCommit(false);
            statement.execute("delete from " + world.schema() + ".outbox");
            whileOpen = seal();
            late.commit();
        }

        assertThat(world.time("select sent_at from {schema}.archive"))
                .isAfter(whileOpen)
                .isBefore(seal());
    }

    @Test
    void a_row_that_a_person_deletes_from_the_outbox_is_not_listed_and_keeps_no_body() throws SQLException {
        world.execute(OUTBOX + "; delete from {schema}.outbox");

        var page = world.store().archive().list(new ArchiveRecords.Source("e", "q"), Instant.EPOCH, seal());

        assertThat(page.rows()).isEmpty();
        assertThat(world.count("select count(*) from {schema}.archive where body is null"))
                .isOne();
    }

    @Test
    void another_service_in_a_copy_of_the_database_has_another_archive() {
        var first = report("urn:shop", ArchiveSettings.DEFAULT).id();

        assertThat(report("urn:shop", ArchiveSettings.DEFAULT).id()).isEqualTo(first);
        assertThat(report("urn:billing", ArchiveSettings.DEFAULT).id()).isNotEqualTo(first);
    }

    @Test
    void the_archive_stays_below_its_size_and_knows_what_it_has_deleted() throws SQLException {
        var settings = new ArchiveSettings(Duration.ofDays(7), List.of(), 24 << 20);
        report("urn:shop", settings);
        world.execute("alter table {schema}.archive set (autovacuum_enabled = off)");

        for (int thousands = 0; thousands < 50; thousands++) {
            world.execute(THOUSAND);
            seal();
            boolean isBusy = true;
            while (isBusy) isBusy = world.store().archive().upkeep();
            world.store().archive().vacuum();
            assertThat(world.count("select pg_total_relation_size('{schema}.archive')"))
                    .isLessThan(settings.mostBytes());
        }

        assertThat(world.count("select count(*) from {schema}.archive")).isGreaterThan(8_000);
        assertThat(report("urn:shop", settings).types().getFirst().lostUntil())
                .isBefore(world.time("select min(sent_at) from {schema}.archive"));
    }
}
