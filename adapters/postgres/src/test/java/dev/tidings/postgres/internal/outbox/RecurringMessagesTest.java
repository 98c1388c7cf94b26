package dev.tidings.postgres.internal.outbox;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Recurring;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.Transactions;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RecurringMessagesTest {

    @RegisterExtension
    final World world = new World();

    @EventType("report.due")
    record ReportDue(LocalDate day) {}

    static final Recurring NIGHTLY_REPORT = Recurring.of(
            "nightly-report",
            "0 0 3 * * *",
            ZoneId.of("Europe/Berlin"),
            ReportDue.class,
            tick -> new ReportDue(tick.toLocalDate()));

    static Tidings.Builder withReport(Tidings.Builder builder) {
        return builder.recurring(NIGHTLY_REPORT);
    }

    @EventType("report.weighed")
    record Weighed(double kilograms) {}

    @ReplyType("report.done")
    record Done(String by) {}

    private void awaitPosition() {
        await().until(() -> world.count("select count(*) from {schema}.recurrence") == 1);
    }

    /** Sets the position back, as after a downtime or on a standby that lags. */
    private void goBack() throws Exception {
        world.execute("update {schema}.recurrence set last_tick = '2020-01-01Z', next_tick = '2020-01-02Z'");
    }

    @Test
    void a_tick_that_is_published_again_takes_effect_once() throws Exception {
        var copies = new CopyOnWriteArrayList<String>();
        var subscriber = world.start(builder -> builder.subscribe(Subscription.of("reports")
                        .on(
                                ReportDue.class,
                                (message, tx) -> world.effect(
                                        tx::connection, message.data().day().toString(), "a")))
                .subscribe(Subscription.of("copies")
                        .atLeastOnce()
                        .on(
                                ReportDue.class,
                                (message, tx) -> copies.add(message.data().day().toString()))));
        var first = world.start(RecurringMessagesTest::withReport);
        awaitPosition();
        first.close();

        for (int round : List.of(1, 2)) {
            goBack();
            try (var restarted = world.start(builder -> builder.recurring(NIGHTLY_REPORT.skipMissed()))) {
                await().until(() -> copies.size() >= round && world.effects(copies.getLast()) > 0);
                assertThat(restarted.failingTicks()).isEmpty();
            }
        }
        await().until(() -> world.broker().waiting("reports") + world.broker().unsettled("reports") == 0);
        subscriber.close();

        assertThat(copies).allSatisfy(day -> assertThat(world.effects(day)).isEqualTo(1));
    }

    @Test
    void at_repeatable_read_the_instance_that_comes_second_reports_no_failure() throws Exception {
        var first = world.start(RecurringMessagesTest::withReport);
        awaitPosition();
        first.close();
        goBack();
        try (var winner = world.dataSource().getConnection();
                var statement = winner.createStatement()) {
            winner.setAutoCommit(false);
            statement.execute("update %s.recurrence set last_tick = '2020-01-02Z'".formatted(world.schema()));
            var calls = new CountDownLatch(2);
            var failures = new CopyOnWriteArrayList<String>();
            var second = new CompletableFuture<Tidings>();
            var report = Recurring.of("nightly-report", "@daily", UTC, ReportDue.class, tick -> {
                failures.addAll(second.join().failingTicks().values());
                calls.countDown();
                return new ReportDue(tick.toLocalDate());
            });
            try (var running = world.start(
                    builder -> builder.transactions(new RepeatableRead()).recurring(report))) {
                second.complete(running);
                await().until(() -> world.count("select count(*) from pg_stat_activity where wait_event_type = 'Lock'"
                                + " and query like 'update {schema}.recurrence%'")
                        == 1);

                winner.commit();

                calls.await();
                assertThat(failures).isEmpty();
            }
        }
    }

    /** As Spring's transactions on a pool with this level. */
    private final class RepeatableRead implements Transactions {
        @Override
        public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
            return world.store().transactions().call(transaction -> {
                try (var statement = transaction.get().createStatement()) {
                    statement.execute("set transaction isolation level repeatable read");
                }
                return work.run(transaction);
            });
        }
    }

    @Test
    void data_that_cannot_be_published_is_reported_and_leaves_the_position() {
        var tidings = world.start(builder -> builder.recurring(
                Recurring.of("weigh", "* * * * * *", UTC, Weighed.class, tick -> new Weighed(Double.NaN))));

        await().until(() -> tidings.failingTicks().containsKey("weigh"));

        var next = world.time("select next_tick from {schema}.recurrence");
        assertThat(tidings.failingTicks().get("weigh")).contains("tick " + next, "kilograms");
    }

    @Test
    void a_recurring_message_that_cannot_work_is_refused_at_the_build() {
        var reply = Recurring.of("done", "@daily", UTC, Done.class, tick -> new Done("me"));

        assertRefused(application(), "needs a store. Add one");

        assertRefused(application().store(world.store()).recurring(NIGHTLY_REPORT), "have the name nightly-report");
        assertRefused(application().store(world.store()).recurring(reply), "Use an event or a command");
    }

    private Tidings.Builder application() {
        return withReport(Tidings.builder()
                .source("urn:tidings:test")
                .broker(world.broker().connect())
                .format(CloudEventsJson.format()));
    }

    private static void assertRefused(Tidings.Builder builder, String text) {
        assertThatThrownBy(builder::build)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(text);
    }
}
