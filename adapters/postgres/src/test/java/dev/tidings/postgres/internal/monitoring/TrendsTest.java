package dev.tidings.postgres.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.internal.store.TrendRecords;
import dev.tidings.internal.store.TrendRecords.Measurement;
import dev.tidings.internal.store.TrendRecords.QueueCount;
import dev.tidings.postgres.fixtures.World;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("faults")
class TrendsTest {

    @RegisterExtension
    final World world = new World();

    @EventType("mail.wanted")
    record Wanted(int number) {}

    private void report(String name, long number, Duration ago) {
        var instance =
                new TrendRecords.Instance(name, URI.create("urn:test"), null, null, null, List.of("mails", "idle"));
        var counts = Map.of("mails", new QueueCount(3, 2, 1, null));
        world.store().trends().report(instance, number, List.of(new Measurement(ago, counts)), false);
    }

    /** Returns one row if the buckets of all lengths agree. */
    private List<String> sums(String queue) {
        return world.texts("select distinct concat_ws(' ', sum(handled), sum(failed), sum(parked))"
                + " from {schema}.service_trend where queue = '" + queue + "' group by minutes");
    }

    private long rows(String condition) {
        return world.count("select count(*) from {schema}.service_trend where " + condition);
    }

    @Test
    void an_instance_with_default_settings_has_reported_its_messages_after_its_stop() {
        var tidings = world.start(builder -> builder.subscribe(
                        Subscription.of("batches").batched(10).on(Wanted.class, (message, tx) -> {}))
                .subscribe(Subscription.of("mails")
                        .retry(Backoff.fixed(Duration.ofMillis(1)).attempts(2))
                        .on(Wanted.class, (message, tx) -> {
                            if (message.data().number() == 0) throw new IllegalStateException("full");
                        })));
        tidings.inTransaction(tx -> {
            for (int i = 0; i < 20; i++) tx.publish(new Wanted(i));
        });
        await().until(() -> world.deadLetters() == 1 && world.count("select count(*) from {schema}.inbox") == 39);

        tidings.close();

        await().until(() -> world.count("select count(*) from {schema}.service_instance where is_stopped") == 1);
        assertThat(sums("mails")).containsExactly("19 2 1");
        assertThat(sums("")).containsExactly("39 2 1");
        assertThat(rows("is_partial")).isZero();
    }

    @Test
    void a_running_instance_reports_the_age_of_a_message_that_its_handler_holds() {
        var mayEnd = new CountDownLatch(1);
        var tidings = world.start(builder ->
                builder.subscribe(Subscription.of("mails").on(Wanted.class, (message, tx) -> mayEnd.await())));

        tidings.inTransaction(tx -> tx.publish(new Wanted(1)));

        await().until(() -> rows("queue = 'mails' and oldest_ms > 0") > 0);
        mayEnd.countDown();
    }

    @Test
    void instances_share_their_rows_and_a_repeated_or_late_report_counts_once() {
        IntStream.range(0, 10).parallel().forEach(instance -> {
            for (int number : List.of(1, 1, 2, 1)) report("instance " + instance, number, Duration.ZERO);
        });

        assertThat(sums("mails")).containsExactly("60 40 20");
        assertThat(sums("idle")).containsExactly("0 0 0");
    }

    @Test
    void old_counts_stay_only_in_the_longer_buckets() {
        for (int hours : List.of(3, 50, 340)) report("one", hours, Duration.ofHours(hours));

        assertThat(world.longs("select minutes::bigint from {schema}.service_trend where queue = 'mails'"))
                .containsExactlyInAnyOrder(30L, 180L, 180L);
    }

    @Test
    void an_unknown_age_stays_unknown_until_a_retry_waits() throws SQLException {
        report("one", 1, Duration.ZERO);
        assertThat(rows("queue <> 'idle' and oldest_ms is not null")).isZero();

        world.kept("mails", "RETRY", "1", "ada", false, "now()");
        world.execute("update {schema}.unhandled set came_at = now() - interval '5 minutes'");
        report("one", 2, Duration.ZERO);

        assertThat(rows("oldest_ms >= 300000")).isEqualTo(6);
    }

    @Test
    void counts_are_partial_while_an_instance_of_an_earlier_release_runs() throws SQLException {
        world.execute("insert into {schema}.outbox_relay values ('silent', now() + interval '1 hour', false)");

        report("one", 1, Duration.ZERO);

        assertThat(rows("is_partial")).isEqualTo(9);
    }

    @Test
    void an_idle_instance_does_not_hide_an_unknown_age() {
        var idle = new TrendRecords.Instance("idle", URI.create("urn:test"), null, null, null, List.of("mails"));
        var nothing = List.of(new Measurement(Duration.ZERO, Map.of()));
        world.store().trends().report(idle, 1, nothing, false);
        report("busy", 1, Duration.ZERO);
        world.store().trends().report(idle, 2, nothing, false);

        assertThat(rows("queue = 'mails' and oldest_ms is null")).isEqualTo(3);
    }

    @Test
    void a_report_limits_the_time_until_its_commit() {
        assertThat(world.texts("""
                select current_setting('idle_in_transaction_session_timeout') from {schema}.service_report(
                    '{"name": "a", "source": "b", "queues": [], "report": 1, "is_stopped": false}', '[]')""")).containsExactly("4s");
    }
}
