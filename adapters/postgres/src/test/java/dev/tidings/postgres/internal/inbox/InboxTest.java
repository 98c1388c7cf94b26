package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The inbox's memory and its partitions. */
@Tag("faults")
class InboxTest {

    private static final Duration WEEK = Duration.ofDays(7);

    @RegisterExtension
    final World world = new World();

    @Test
    void many_old_keys_without_a_time_are_forgotten_in_steps() throws Exception {
        world.execute("""
            insert into {schema}.inbox select 'old.queue', '/old', n::text, 'epoch', now() - interval '30 days'
              from generate_series(1, 25000) n""");

        assertThat(world.count("select {schema}.inbox_forget_some(1000)::bigint"))
                .isEqualTo(10_000);
        world.store().inbox().keep(Map.of("old.queue", Instant.now()), Duration.ofDays(7));

        assertThat(world.count("select count(*) from {schema}.inbox")).isZero();
    }

    @Test
    void partitions_are_created_ahead_and_dropped_when_unused() throws Exception {
        var inbox = world.store().inbox();
        inbox.keep(Map.of(), WEEK);
        assertThat(partitions()).isEqualTo(InboxUpkeep.DAYS_AHEAD + 2); // yesterday and today

        world.execute("select {schema}.inbox_add_day(current_date - 30)");
        inbox.keep(Map.of("fast", Instant.now(), "slow", Instant.now().minus(40, ChronoUnit.DAYS)), WEEK);
        assertThat(partitions()).isEqualTo(InboxUpkeep.DAYS_AHEAD + 3); // the slow consumer may need it

        inbox.keep(Map.of("slow", Instant.now()), WEEK);
        assertThat(partitions()).isEqualTo(InboxUpkeep.DAYS_AHEAD + 2);
    }

    @Test
    void frozen_partitions_stay_as_they_are_and_duplicates_are_detected() throws Exception {
        var inbox = PostgresStore.of(world.dataSource(), world.schema())
                .withFrozenPartitions()
                .parts()
                .inbox();
        world.execute("select {schema}.inbox_add_day('2026-01-01')");
        var today = List.of(key("m1", Instant.now()));

        inbox.keep(Map.of("fast", Instant.now()), WEEK);

        assertThat(days(world.schema())).containsExactly("inbox_20260101");
        try (var connection = world.dataSource().getConnection()) {
            assertThat(inbox.add(connection, today, Map.of())).isTrue();
            assertThat(inbox.add(connection, today, Map.of())).isFalse();
            world.store().inbox().keep(Map.of(), WEEK);
            assertThat(inbox.add(connection, today, Map.of())).isFalse();
        }
    }

    @Test
    void the_rows_of_a_busy_day_are_not_moved_while_inserts_wait() throws Exception {
        world.execute("insert into {schema}.inbox select 'q', '/s', n::text, now() from generate_series(1, 10001) n");

        world.store().inbox().keep(Map.of(), WEEK);

        assertThat(world.count("select count(*) from {schema}.inbox_rest")).isEqualTo(10_001);
        assertThat(partitions()).isGreaterThanOrEqualTo(InboxUpkeep.DAYS_AHEAD);
    }

    @Test
    void each_schema_drops_only_its_own_days() throws Exception {
        var other = world.schema() + "_other";
        world.execute(Migrations.script(other));
        for (var schema : List.of(world.schema(), other))
            for (int day = 1; day <= 3; day++)
                world.execute("select " + schema + ".inbox_add_day('2026-01-0" + day + "')");
        world.execute("select " + other + ".inbox_add_day('2025-12-31')");

        world.execute("select {schema}.inbox_drop_day(d) from {schema}.inbox_forget('2026-01-03Z') d");

        assertThat(days(world.schema())).containsExactly("inbox_20260103");
        assertThat(days(other)).hasSize(4);
        world.execute("drop schema " + other + " cascade");
    }

    private List<String> days(String schema) {
        return world.texts("select tablename from pg_tables where schemaname = '" + schema
                + "' and tablename ~ '^inbox_[0-9]' order by tablename");
    }

    @Test
    void two_instances_can_create_the_same_day() throws Exception {
        var day = "select " + world.schema() + ".inbox_add_day('2026-01-01', 60000)";
        var waits =
                "select count(*) from pg_stat_activity where wait_event_type = 'Lock' and query like '%inbox_add_day%'";
        try (var here = world.dataSource().getConnection();
                var statement = here.createStatement()) {
            here.setAutoCommit(false);
            statement.execute(day);
            var other = CompletableFuture.runAsync(() -> world.texts(day + "::text"));
            await().until(() -> world.count(waits) == 1);
            here.commit();

            other.get();
        }
        assertThat(days(world.schema())).containsExactly("inbox_20260101");
    }

    @Test
    void a_consumer_that_was_away_for_long_still_counts() throws Exception {
        var inbox = world.store().inbox();
        inbox.keep(Map.of("slow", Instant.now().minus(40, ChronoUnit.DAYS)), WEEK);
        world.execute("update {schema}.inbox_consumer set updated_at = now() - interval '40 days'");

        inbox.keep(Map.of("fast", Instant.now()), WEEK);

        assertThat(inbox.look(List.of(Inbox.Sought.of(key("m1", Instant.now().minus(39, ChronoUnit.DAYS))))))
                .containsExactly(DeduplicationResult.UNSEEN);
    }

    @Test
    void a_new_partition_gets_earlier_rows_of_its_day() throws Exception {
        var inbox = world.store().inbox();
        var tomorrow = key("m1", Instant.now().plus(1, ChronoUnit.DAYS));
        try (var connection = world.dataSource().getConnection()) {
            assertThat(inbox.add(connection, List.of(tomorrow), Map.of())).isTrue();
        }
        assertThat(world.count("select count(*) from {schema}.inbox_rest")).isEqualTo(1);

        inbox.keep(Map.of(), WEEK);

        assertThat(world.count("select count(*) from {schema}.inbox_rest")).isZero();
        assertThat(inbox.look(List.of(Inbox.Sought.of(tomorrow)))).containsExactly(DeduplicationResult.SEEN);
    }

    @Test
    void a_new_partition_does_not_fail_a_handler() throws Exception {
        var inHandler = new CountDownLatch(1);
        var go = new CountDownLatch(1);
        try (var maker = world.dataSource().getConnection()) {
            var tidings = world.start(application ->
                    application.subscribe(Subscription.of("moves.queue").on(Moved.class, (message, tx) -> {
                        inHandler.countDown();
                        go.await();
                        world.effect(tx::connection, message.data().thing(), "any");
                    })));
            await().until(() -> partitions() == InboxUpkeep.DAYS_AHEAD + 2); // the partitions exist
            world.execute("drop table {schema}.inbox_" + today());
            tidings.publisher().publish(new Moved("chair", 1));
            inHandler.await();
            maker.setAutoCommit(false);
            try (var statement = maker.createStatement()) {
                statement.execute("select " + world.schema() + ".inbox_add_day((now() at time zone 'UTC')::date)");
            }
            go.countDown();
            await().until(() -> world.count("select count(*) from pg_stat_activity where wait_event_type = 'Lock'"
                            + " and query like '%" + world.schema() + ".inbox %'")
                    == 1);
            maker.commit();
        }

        await().until(() -> world.effects("chair") == 1);
        await().until(() -> world.broker().waiting("moves.queue") == 0);
        assertThat(world.deadLetters()).isZero();
    }

    private String today() {
        return LocalDate.now(ZoneOffset.UTC).toString().replace("-", "");
    }

    @Test
    void a_message_from_the_future_makes_nobody_forget() throws Exception {
        var inbox = world.store().inbox();
        var today = key("m1", Instant.now());
        inbox.keep(Map.of("any", Instant.parse("9999-01-01T00:00:00Z")), WEEK);

        assertThat(inbox.look(List.of(Inbox.Sought.of(today)))).containsExactly(DeduplicationResult.UNSEEN);
        assertThat(partitions()).isEqualTo(InboxUpkeep.DAYS_AHEAD + 2);
    }

    @Test
    void a_message_older_than_the_inbox_is_parked() throws Exception {
        world.execute("select {schema}.inbox_forget(current_date - 10)");
        var handled = new AtomicInteger();
        var tidings = world.start(application -> application.subscribe(
                Subscription.of("moves.queue").on(Moved.class, (message, tx) -> handled.incrementAndGet())));

        tidings.publisher()
                .publish(
                        new Moved("chair", 1),
                        PublishOptions.none().time(Instant.now().minus(11, ChronoUnit.DAYS)));
        tidings.publisher()
                .publish(
                        new Moved("table", 2),
                        PublishOptions.none().time(Instant.now().minus(9, ChronoUnit.DAYS)));

        await().until(() -> handled.get() == 1 && world.deadLetters() == 1);
    }

    @Test
    void a_joint_lookup_answers_for_each_message() throws Exception {
        var handled = new ConcurrentHashMap<String, Integer>();
        var tidings = world.start(application -> application.subscribe(Subscription.of("moves.queue")
                .concurrency(40)
                .on(Moved.class, (message, tx) -> handled.merge(message.id(), 1, Integer::sum))));
        var time = Instant.now();
        for (int number = 0; number < 20; number++) publish(tidings, number, time);
        await().until(() -> world.inboxKeys() == 20);

        try (var other = world.dataSource().getConnection()) {
            other.setAutoCommit(false);
            try (var statement = other.createStatement()) {
                statement.execute("lock table " + world.schema() + ".inbox_horizon");
            }
            for (int number = 39; number >= 0; number--) publish(tidings, number, time); // half of them are duplicates
            await().until(this::looksWaiting, waiting -> waiting == 1);
            other.commit();
        }

        await().until(() -> world.broker().waiting("moves.queue") == 0);
        await().until(() -> world.broker().unsettled("moves.queue") == 0);
        assertThat(handled)
                .hasSize(40)
                .allSatisfy((id, times) -> assertThat(times).isOne());
    }

    private static void publish(Tidings tidings, int number, Instant time) {
        tidings.publisher()
                .publish(
                        new Moved("chair", number),
                        PublishOptions.none().id("m" + number).time(time));
    }

    private long looksWaiting() {
        return world.count("select count(*) from pg_stat_activity where wait_event_type = 'Lock'" + " and query like '%"
                + world.schema() + ".inbox_lookup%'");
    }

    @Test
    void more_handlers_wait_than_the_pool_has_connections() {
        var waiting = new CountDownLatch(200);
        var tidings = world.start(application -> application.subscribe(Subscription.of("moves.queue")
                .concurrency(200)
                .on(Moved.class, (message, tx) -> {
                    waiting.countDown();
                    waiting.await();
                    world.effect(tx::connection, message.data().thing(), "any");
                })));
        for (int number = 0; number < 200; number++) tidings.publisher().publish(new Moved("thing" + number, 1));

        await().until(() -> world.count("select count(*) from {schema}.effect") == 200);
    }

    @Test
    void without_the_inbox_a_duplicate_is_handled_again() {
        var handled = new AtomicInteger();
        var tidings = world.start(application -> application.subscribe(Subscription.of("moves.queue")
                .atLeastOnce()
                .on(Moved.class, (message, tx) -> handled.incrementAndGet())));
        var options = PublishOptions.none().id("m1").time(Instant.now());

        tidings.publisher().publish(new Moved("chair", 1), options);
        tidings.publisher().publish(new Moved("chair", 1), options);

        await().until(() -> handled.get() == 2);
        assertThat(world.inboxKeys()).isZero();
    }

    private long partitions() {
        return world.count("select count(*) from pg_inherits where inhparent = '{schema}.inbox'::regclass")
                - 2; // without inbox_rest and inbox_untimed
    }

    private static InboxKey key(String id, Instant time) {
        return new InboxKey("consumer", URI.create("urn:source"), id, time.truncatedTo(ChronoUnit.MICROS));
    }
}
