package dev.tidings.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.CommitToEffect;
import dev.tidings.benchmarks.scenario.EventAppends;
import dev.tidings.benchmarks.scenario.FourInstances;
import dev.tidings.benchmarks.scenario.HotKey;
import dev.tidings.benchmarks.scenario.KilledRelay;
import dev.tidings.benchmarks.scenario.Once;
import dev.tidings.benchmarks.scenario.OutboxRate;
import dev.tidings.benchmarks.scenario.PostgresBacklog;
import dev.tidings.benchmarks.scenario.PostgresEffect;
import dev.tidings.benchmarks.scenario.PostgresHeld;
import dev.tidings.benchmarks.scenario.PostgresIdle;
import dev.tidings.benchmarks.scenario.SagaTime;
import dev.tidings.benchmarks.scenario.Size;
import dev.tidings.benchmarks.scenario.WaitingSagas;
import dev.tidings.benchmarks.scenario.console.ConsoleCost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Like {@link ShortRunTest}, for scenarios with a database. */
@Tag("rabbitmq")
@ExtendWith(ShortRuns.class)
@Tag("release-tools")
class ShortDatabaseRunTest {

    private static final BenchPlan SHORT = ShortRuns.of(1);

    @Test
    void rows_of_all_outboxes_go() throws Exception {
        var outcome = only(new OutboxRate().run(SHORT));

        assertThat(outcome.explanation()).contains("fsync=on", "synchronous_commit=on", "takes");
        assertThat(contenders(outcome)).containsExactly("Tidings", "bare outbox", "Transaction Outbox");
        assertThat(rounds(outcome))
                .allSatisfy(round -> assertThat(round.messages()).isPositive());
    }

    /** The scenario fails if a commit has no effect, or two. Each turn has at least one commit. */
    @Test
    void commits_of_one_spring_service_take_effect_in_another() throws Exception {
        var outcomes = new CommitToEffect().run(new BenchPlan(0.5, 1).warmedAtMost(0));

        assertThat(outcomes).hasSize(2).allSatisfy(outcome -> {
            assertThat(contenders(outcome)).startsWith("Spring stack", "Modulith with Namastack", "Tidings");
            assertThat(rounds(outcome))
                    .allSatisfy(round -> assertThat(round.messages()).isPositive());
        });
        assertThat(contenders(outcomes.getFirst())).endsWith("Tidings, batched(50)", "Tidings, lists");
        assertThat(contenders(outcomes.getLast())).endsWith("Tidings, standby");
        assertThat(outcomes.getFirst().series().getFirst().settings())
                .contains("Spring Modulith 2.", "publisher-confirm-type=correlated");
        assertThat(rounds(outcomes.getLast()))
                .allSatisfy(round -> assertThat(round.p99Nanos()).isPositive());
    }

    @Test
    void all_event_stores_append() throws Exception {
        var outcomes = new EventAppends().run(ShortRuns.of(0.5));

        assertThat(outcomes).hasSize(1).allSatisfy(outcome -> {
            assertThat(contenders(outcome))
                    .containsExactly("bare rows", "Tidings", "Axon Framework 4", "Tidings, own transaction");
            assertThat(rounds(outcome))
                    .allSatisfy(round -> assertThat(round.messages()).isPositive());
        });
    }

    @Test
    @Tag("pgbench")
    void messages_are_handled_once_beside_pgbench_through_a_proxy() throws Exception {
        var outcome = only(new Once().run(ShortRuns.of(0.5).withDelay(Duration.ofMillis(1))));

        assertThat(contenders(outcome)).containsExactly("pgbench", "Tidings", "Tidings, batched(50)");
        assertThat(outcome.explanation()).contains("a proxy adds");
        assertThat(rounds(outcome))
                .allSatisfy(round -> assertThat(round.roundTrips()).isPositive());
        // Each of pgbench's four statements is a round trip.
        assertThat(rounds(outcome).getFirst().roundTrips())
                .isGreaterThan(4 * rounds(outcome).getFirst().messages());
        assertThat(rounds(outcome))
                .allSatisfy(round -> assertThat(round.messages()).isPositive());
    }

    @Test
    void orders_are_completed_by_a_saga_and_by_hand() throws Exception {
        var outcome = only(new SagaTime().run(SHORT));

        assertThat(outcome.compared()).isEqualTo(ScenarioResult.Compared.TIME);
        assertThat(contenders(outcome)).containsExactly("saga", "by hand", "Eventuate, no broker");
        assertThat(rounds(outcome))
                .allSatisfy(round -> assertThat(round.messages()).isPositive());
    }

    /** The scenario fails if a page lacks its data, or if the console ends. */
    @Test
    void each_page_of_the_console_has_its_data_and_tabs_poll_beside_handlers() throws Exception {
        var outcomes = new ConsoleCost().run(new BenchPlan(0.5, 1).withRows(10_000));

        assertThat(contenders(outcomes.getFirst())).contains("overview", "dead letters, deep", "a new sample");
        assertThat(contenders(outcomes.getLast())).containsExactly("no tabs", "20 tabs");
        assertThat(outcomes.getLast().explanation()).contains("-Xmx128m", "MB of heap");
        assertThat(rounds(outcomes.getLast()))
                .allSatisfy(round -> assertThat(round.messages()).isPositive());
    }

    /** The scenario fails if an instance ends, or if a saga that SQL has inserted does not complete. */
    @Test
    void instances_handle_messages_and_continue_inserted_sagas() throws Exception {
        var outcomes = new Size(3, 2).run(new BenchPlan(0.2, 1, 1_000, 1).warmedAtMost(0));

        assertThat(outcomes).hasSize(2).allSatisfy(outcome -> {
            assertThat(contenders(outcome)).containsExactly("usual", "large, one instance", "large");
            assertThat(rounds(outcome))
                    .allSatisfy(round -> assertThat(round.messages()).isPositive());
        });
        assertThat(outcomes.getFirst().series().getLast().settings())
                .contains("queues 3, instances 2, open sagas 1,000", "statements a second", "MB");
    }

    /** The scenario fails if a saga that SQL has inserted does not end after its event. */
    @Test
    void events_end_inserted_sagas_among_few_and_many() throws Exception {
        var outcome = new WaitingSagas()
                .run(new BenchPlan(0.2, 2, 1_000, 1).warmedAtMost(0))
                .getFirst();

        assertThat(contenders(outcome)).containsExactly("few", "many");
        assertThat(rounds(outcome))
                .allSatisfy(round -> assertThat(round.messages()).isPositive());
        assertThat(outcome.series().getLast().settings()).contains("waiting sagas 1,000", "ratios to few");
    }

    /** The scenario fails if a commit has no effect or two, or if a library keeps its row. */
    @Test
    void commits_take_effect_without_a_broker() throws Exception {
        var outcomes = new PostgresEffect().run(ShortRuns.of(1));

        assertThat(outcomes)
                .hasSize(2)
                .allSatisfy(outcome -> assertThat(contenders(outcome))
                        .startsWith("Spring Modulith", "db-scheduler, woken", "db-scheduler, polling", "Tidings"));
        assertThat(contenders(outcomes.getFirst())).endsWith("Tidings, batched(50)");
        assertThat(contenders(outcomes.getLast())).endsWith("Tidings, ordered");
        assertThat(outcomes.getFirst().baseline()).doesNotStartWith("Tidings");
        assertThat(rounds(outcomes.getLast())).allSatisfy(round -> {
            assertThat(round.p50Nanos()).isPositive();
            assertThat(round.messages()).isEqualTo(440);
            assertThat(round.busyPercent()).isBetween(0L, 100L);
            assertThat(round.databaseCpuNanos()).isNotEqualTo(Measurement.UNKNOWN);
        });
    }

    @Test
    void the_reads_of_a_hot_key_are_counted() throws Exception {
        var outcome = only(new HotKey().run(ShortRuns.of(0.5)));

        assertThat(contenders(outcome)).containsExactly("Spring Modulith", "Tidings");
        assertThat(outcome.explanation()).containsPattern("reads for each event: Tidings \\d");
    }

    @Test
    void four_instances_are_compared_with_four_schedulers_and_with_one_instance() throws Exception {
        var outcomes = new FourInstances().run(ShortRuns.of(0.5));

        assertThat(outcomes.getFirst().baseline()).startsWith("db-scheduler");
        assertThat(outcomes.getLast().baseline()).isEqualTo("Tidings, one instance, ordered");
        assertThat(rounds(outcomes.getLast()))
                .allSatisfy(round -> assertThat(round.messages()).isEqualTo(150));
    }

    @Test
    void the_events_of_a_survivor_take_effect_after_the_active_relay_is_killed() throws Exception {
        var round = rounds(only(new KilledRelay().run(ShortRuns.of(0.2)))).getFirst();

        assertThat(round.messages()).isEqualTo(20);
        assertThat(round.p50Nanos()).isPositive();
    }

    @Test
    void a_consumer_handles_the_head_of_queues_in_postgres() throws Exception {
        var outcome = only(new PostgresBacklog().run(new BenchPlan(1, 2, 3_000, 1).warmedAtMost(0)));

        assertThat(contenders(outcome)).containsExactly("300 waiting", "3,000 waiting");
        assertThat(rounds(outcome))
                .allSatisfy(round -> assertThat(round.messages()).isGreaterThanOrEqualTo(300));
    }

    @Test
    void queues_in_postgres_deliver_while_a_transaction_is_held_open() throws Exception {
        var outcome = only(new PostgresHeld().run(SHORT));

        assertThat(contenders(outcome)).containsExactly("before", "still held");
        assertThat(rounds(outcome))
                .allSatisfy(round -> assertThat(round.messages()).isPositive());
    }

    @Test
    void the_statements_of_idle_queues_in_postgres_are_counted() throws Exception {
        var outcome = only(new PostgresIdle().run(ShortRuns.of(6)));

        assertThat(outcome.explanation()).contains("200 queues", "-Xmx256m");
        assertThat(rounds(outcome).getFirst().messages()).isPositive();
    }

    private static ScenarioResult only(List<ScenarioResult> outcomes) {
        assertThat(outcomes).hasSize(1);
        return outcomes.getFirst();
    }

    private static List<String> contenders(ScenarioResult outcome) {
        return outcome.series().stream().map(Series::contender).toList();
    }

    private static List<Measurement> rounds(ScenarioResult outcome) {
        return outcome.series().stream()
                .flatMap(series -> series.rounds().stream())
                .toList();
    }
}
