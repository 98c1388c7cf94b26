package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.postgres.fixtures.GrownTables;
import dev.tidings.postgres.fixtures.PageCount;
import dev.tidings.postgres.fixtures.Statements;
import dev.tidings.postgres.fixtures.WaitStatements;
import dev.tidings.spi.store.Backlog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The number of pages that a statement reads does not depend on the size of growing tables, or on rows that were
 * deleted while an old snapshot is open.
 */
interface PlansContract {

    /**
     * A claim reads about 480 pages, because it searches 64 lanes, and most statements about the outbox include one. A
     * scan would take ten times as many.
     */
    int FEW_PAGES = 1_000;

    int CHAIN = 1_000;

    /** Returns a pool with one connection. */
    DataSource pool();

    /** Returns connections to the same database for other sessions. */
    DataSource others();

    @TestFactory
    default Stream<DynamicTest> plans_of_small_tables_stay_good_after_growth() throws Exception {
        var tables = GrownTables.small(pool(), "grown");
        var all = new Statements(pool(), "grown");
        var statements = all.inTheBackground();
        for (var statement : statements.values()) for (int time = 0; time < 12; time++) statement.run();
        tables.grow();
        all.claimingAbove(GrownTables.LAST_ID);
        var grown = measured("grown", statements, "tables that have grown");
        tables.analyzeWhileEmpty();
        return Stream.concat(grown, measured("grown", statements, "tables that count as empty"));
    }

    @TestFactory
    default Stream<DynamicTest> plans_of_large_tables_read_few_pages() throws Exception {
        var tables = GrownTables.small(pool(), "large");
        tables.grow();
        tables.analyze();
        var statements = new Statements(pool(), "large")
                .claimingAbove(GrownTables.LAST_ID)
                .all();
        return measured("large", statements, "large tables");
    }

    @TestFactory
    default Stream<DynamicTest> plans_of_one_row_or_one_subject_stay_good_for_others() throws Exception {
        return Stream.concat(afterOneSubject(1), afterOneSubject(3_000));
    }

    private Stream<DynamicTest> afterOneSubject(int rows) throws Exception {
        var schema = "few" + rows;
        var tables = GrownTables.small(pool(), schema);
        tables.analyzeOneSubject(rows);
        tables.grow();
        var statements = new Statements(pool(), schema).claimingAbove(GrownTables.LAST_ID);
        return measured(schema, statements.inTheBackground(), "statistics of " + rows + " rows of one subject");
    }

    private Stream<DynamicTest> measured(String schema, Map<String, PageCount.Work> statements, String tables)
            throws Exception {
        return measured(schema, statements, tables, FEW_PAGES);
    }

    private Stream<DynamicTest> measured(
            String schema, Map<String, PageCount.Work> statements, String tables, int limit) throws Exception {
        var pages = new PageCount(pool(), schema);
        var tests = new ArrayList<DynamicTest>();
        for (var statement : statements.entrySet()) {
            statement.getValue().run(); // the first run also sets the positions of later searches
            long read = pages.of(statement.getValue());
            tests.add(readsFewerPages(statement.getKey() + ", " + tables, read, limit));
        }
        return tests.stream();
    }

    /** The cases share their tables, because filling them takes most of the time. */
    @TestFactory
    default Stream<DynamicTest> statements_read_only_the_rows_that_they_need() throws Exception {
        var tables = GrownTables.small(pool(), "held");
        var statements = new Statements(pool(), "held").claimingAbove(GrownTables.LAST_ID);
        for (int time = 0; time < 12; time++) {
            statements.backlogs();
            statements.troubles();
            statements.claimNew();
        }
        for (int time = 0; time < 12; time++) statements.failAndHurry();
        tables.grow();
        var pages = new PageCount(pool(), "held");

        long backlogs = pages.of(() -> assertThat(statements.backlogs()).isNotEmpty());
        long troubles = pages.of(() -> assertThat(statements.troubles()).isNotEmpty());
        long retry = pages.of(() -> assertThat(statements.failAndHurry()).isEqualTo(1));
        tables.freeHeldRows(); // after the counts, which need held rows
        long claim = pages.of(() ->
                assertThat(statements.claimNew()).filteredOn(OutboxRecord::held).hasSize(10));

        // Each counted row may be on a page of its own. Backlogs are counted at five places.
        return Stream.of(
                readsFewerPages("count backlogs", backlogs, 5 * Backlog.BOUND + FEW_PAGES),
                // It counts at more places, and searches the chain of each subject.
                readsFewerPages("find troubles", troubles, 15 * TroubleRecords.BOUND),
                readsFewerPages("retry recent failures", retry, FEW_PAGES),
                readsFewerPages("claim ten of many due rows", claim, FEW_PAGES));
    }

    /** Plans are made for an empty stream. They are measured when it is long, with old statistics and with new ones. */
    @TestFactory
    default Stream<DynamicTest> the_length_of_a_stream_costs_nothing() throws Exception {
        var tables = GrownTables.small(pool(), "stream");
        var stream = new LongStream(pool(), "stream");
        for (var statement : stream.statements().values()) for (int time = 0; time < 12; time++) statement.run();
        stream.grow(tables);
        var before = measured("stream", stream.statements(), "a stream that has grown", LongStream.FEW_PAGES);
        tables.analyze();
        return Stream.concat(before, measured("stream", stream.statements(), "a long stream", LongStream.FEW_PAGES));
    }

    /** Plans are made for empty tables, and then again for each kind of statistics. */
    @TestFactory
    default Stream<DynamicTest> the_number_of_waiting_sagas_costs_nothing() throws Exception {
        var tables = GrownTables.small(pool(), "waits");
        var statements = new WaitStatements(pool(), "waits").all();
        for (var statement : statements.values()) for (int time = 0; time < 12; time++) statement.run();
        tables.growWaits();
        var grown = measured("waits", statements, "waits that have grown", WaitStatements.FEW_PAGES);
        tables.analyzeWhileEmpty();
        var empty = measured("waits", statements, "waits that count as empty", WaitStatements.FEW_PAGES);
        tables.analyze();
        var large = measured("waits", statements, "many waits", WaitStatements.FEW_PAGES);
        return Stream.of(grown, empty, large).flatMap(tests -> tests);
    }

    private static DynamicTest readsFewerPages(String work, long read, int limit) {
        return DynamicTest.dynamicTest(
                "%s: %d pages".formatted(work, read),
                () -> assertThat(read).as("pages read to %s", work).isLessThan(limit));
    }

    @Test
    @Tag("sample")
    default void functions_with_planner_hints_turn_jit_off() throws SQLException {
        GrownTables.small(pool(), "hinted");
        var names = new ArrayList<String>();
        try (var connection = pool().getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery("""
                    select p.proname from pg_proc p join pg_namespace n on n.oid = p.pronamespace
                     where n.nspname = 'hinted' and p.proconfig::text like '%enable_%' and not 'jit=off' = any(p.proconfig)""")) {
            while (rows.next()) names.add(rows.getString(1));
        }
        assertThat(names).isEmpty();
    }

    /** The other functions read no tables, or change tables themselves. */
    @Test
    @Tag("sample")
    default void functions_that_read_tables_have_planner_hints() throws SQLException {
        GrownTables.small(pool(), "hinted");
        var names = new TreeSet<String>();
        try (var connection = pool().getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery("""
                    select p.proname from pg_proc p join pg_namespace n on n.oid = p.pronamespace
                     where n.nspname = 'hinted' and ('enable_seqscan=off' = any(p.proconfig)) is not true""")) {
            while (rows.next()) names.add(rows.getString(1));
        }
        assertThat(names)
                .containsExactly(
                        "archive_copy",
                        "archive_enter",
                        "archive_erase",
                        "event_projection_claim",
                        "event_projection_define",
                        "event_projection_hold",
                        "event_projection_register",
                        "event_shard",
                        "event_tag_lock",
                        "inbox_add_day",
                        "inbox_drop_day",
                        "inbox_forget",
                        "lock_subject",
                        "message_history_forget",
                        "operations_forget",
                        "outbox_link_kept",
                        "outbox_link_stamp",
                        "outbox_link_word",
                        "outbox_linked_headers",
                        "outbox_lock_subjects",
                        "outbox_obstacle",
                        "queue_begin",
                        "queue_server",
                        "queue_take_turns",
                        "queue_unbound",
                        "queue_used_bindings",
                        "saga_event_keep",
                        "saga_wait_open",
                        "store_fail",
                        "store_last_migration",
                        "store_version",
                        "try_lock_subject");
    }

    @Test
    @Tag("release-large")
    default void an_old_snapshot_does_not_slow_a_blocked_subject() throws Exception {
        GrownTables.small(pool(), "chain");
        var statements = new Statements(pool(), "chain");
        statements.chain("chair", CHAIN);
        var pages = new PageCount(pool(), "chain");
        var steps = new ArrayList<Long>();
        var looks = new ArrayList<Long>();

        try (var old = others().getConnection()) {
            hold(old, "chain");
            for (int step = 0; step < CHAIN - 1; step++) {
                steps.add(pages.of(() -> statements.settle(statements.claim().getFirst())));
                if (step % 10 == 0)
                    looks.add(pages.of(
                            () -> assertThat(statements.isBlocked("chair")).isTrue()));
            }
        }

        assertDoesNotRise(steps);
        assertDoesNotRise(looks);
    }

    @Test
    @Tag("release-large")
    default void an_old_snapshot_does_not_slow_the_schedule() throws Exception {
        GrownTables.small(pool(), "schedule");
        var statements = new Statements(pool(), "schedule");
        var pages = new PageCount(pool(), "schedule");
        var steps = new ArrayList<Long>();

        try (var old = others().getConnection()) {
            hold(old, "schedule");
            Callable<Long> next = () -> {
                statements.scheduleNow(UUID.randomUUID().toString());
                return pages.of(() -> assertThat(statements.move()).isEqualTo(1));
            };
            for (int step = 0; step < CHAIN; step++) steps.add(next.call());
            awaitCostOfFirst(steps, next);
        }
    }

    @Test
    @Tag("release-large")
    default void an_old_snapshot_does_not_slow_due_sagas() throws Exception {
        GrownTables.small(pool(), "sagas");
        var statements = new Statements(pool(), "sagas");
        var pages = new PageCount(pool(), "sagas");
        var steps = new ArrayList<Long>();

        try (var old = others().getConnection()) {
            hold(old, "sagas");
            Callable<Long> next = () -> {
                var id = statements.begin(Instant.now());
                long read = pages.of(() -> assertThat(statements.due()).containsExactly(id));
                statements.end(id);
                return read;
            };
            for (int step = 0; step < CHAIN; step++) steps.add(next.call());
            awaitCostOfFirst(steps, next);
        }
    }

    private static void hold(Connection old, String schema) throws SQLException {
        old.setAutoCommit(false);
        old.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        try (var statement = old.createStatement()) {
            statement.execute("select pg_current_xact_id(), count(*) from " + schema + ".saga");
        }
    }

    /**
     * Waits until a step is as cheap as the first ones. Rows of the last second are always read, and earlier ones must
     * cost nothing.
     */
    private static void awaitCostOfFirst(List<Long> steps, Callable<Long> next) {
        long first = median(steps.subList(0, CHAIN / 10));
        await().until(() -> next.call() < 2 * first);
    }

    private static void assertDoesNotRise(List<Long> pages) {
        int part = pages.size() / 5;
        assertThat(median(pages.subList(pages.size() - part, pages.size())))
                .as("pages at the end; at the beginning %d", median(pages.subList(0, part)))
                .isLessThan(3 * median(pages.subList(0, part)) + 20);
    }

    private static long median(List<Long> pages) {
        return pages.stream().sorted().toList().get(pages.size() / 2);
    }

    /** The plans are made for empty tables. Then an old snapshot keeps 30,000 messages, and as many wait. */
    @TestFactory
    default Stream<DynamicTest> queues_read_neither_settled_nor_waiting_messages() throws Exception {
        var calls = QueueCalls.onEmptyTables(pool());
        try (var snapshot = others().getConnection();
                var statement = snapshot.createStatement()) {
            statement.execute("begin isolation level repeatable read; select count(*) from queues.message");
            calls.grow();
            var tests = measured("queues", calls.all(), "queues behind an old snapshot", 200);
            statement.execute("rollback; drop schema queues cascade");
            return tests;
        }
    }
}
