package dev.tidings.simulation;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.time.ZoneOffset.UTC;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Recurring;
import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Recurrences.Position;
import dev.tidings.testkit.internal.simulation.PortCalls.Call;
import dev.tidings.testkit.internal.simulation.PortCalls.Mishaps;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.internal.simulation.Service;
import dev.tidings.testkit.internal.simulation.SimulatedBroker;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.Wiring;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recurring messages in simulated time, which begins at 00:00. The clock of each instance is wrong by some seconds. */
class TicksTest {

    private static final String EACH_MINUTE = "0 * * * * *";

    @EventType("report.due")
    record ReportDue(String time) {

        static ReportDue at(ZonedDateTime tick) {
            return new ReportDue(tick.toLocalTime().toString());
        }
    }

    private final Simulation simulation = new Simulation(1);
    private final Servers servers = new Servers(simulation, 1);
    private final ServerPorts store = new ServerPorts(servers, Wiring.SOUND);
    private final InMemoryBroker broker = InMemoryBroker.create();
    private final ReferenceFormat format = new ReferenceFormat();
    private final List<Instance> instances = new ArrayList<>();
    private final List<PendingMessage> published = new ArrayList<>();
    private Mishaps mishaps = Mishaps.NONE;
    private int calls;

    private final class Instance implements Service.Application {

        private final @Nullable Recurring recurring;
        private final Service service;
        private @Nullable Tidings tidings;
        private @Nullable SimulatedProcess process;

        Instance(@Nullable Recurring recurring) {
            this.recurring = recurring;
            var world = new Service.World(
                    simulation,
                    broker,
                    format,
                    mishaps,
                    SimulatedBroker.Network.PERFECT,
                    Wiring.SOUND,
                    published::addAll);
            this.service = new Service(world, "a" + instances.size(), store, this);
            instances.add(this);
            service.start();
        }

        @Override
        public void configure(Tidings.Builder builder, SimulatedProcess started) {
            process = started;
            builder.relay(RelaySettings.DEFAULT.poll(ofSeconds(3), ofSeconds(3)));
            if (recurring != null) builder.recurring(recurring);
        }

        @Override
        public void built(Tidings built) {
            tidings = built;
        }

        Tidings tidings() {
            return requireNonNull(tidings);
        }

        void kill() {
            service.kill();
        }
    }

    private Instance start(String cron) {
        return start(cron, ReportDue::at);
    }

    private Instance start(String cron, Function<ZonedDateTime, ReportDue> function) {
        return new Instance(Recurring.of("report", cron, UTC, ReportDue.class, function));
    }

    private void passes(Duration time) {
        var over = new boolean[1];
        simulation.after(time, () -> over[0] = true);
        assertThat(simulation.run(() -> over[0], 1_000_000, time.plusSeconds(1)))
                .isTrue();
    }

    private List<String> ticks() {
        return published.stream()
                .map(each -> format.named(each.message().properties().messageId()))
                .map(message -> ((ReportDue) message.data()).time())
                .toList();
    }

    private ReportDue failing(ZonedDateTime tick) {
        calls++;
        throw new AssertionError("no calendar for " + tick.toLocalTime());
    }

    @AfterEach
    void end() {
        instances.forEach(Instance::kill);
    }

    @Test
    void three_instances_publish_each_tick_once_and_never_early() {
        for (int i = 0; i < 3; i++) start(EACH_MINUTE);

        passes(ofMinutes(3).minusMillis(1));
        assertThat(ticks()).containsExactly("00:01", "00:02");

        passes(ofSeconds(1));
        assertThat(ticks()).containsExactly("00:01", "00:02", "00:03");
    }

    @Test
    void the_id_and_the_time_follow_from_the_tick() {
        start(EACH_MINUTE);
        passes(ofSeconds(61));

        var properties = published.getFirst().message().properties();
        assertThat(properties.messageId()).isEqualTo("019b76db-9260-7000-af9e-2a75a9c7451a");
        assertThat(properties.timestamp()).isEqualTo("2026-01-01T00:01:00Z");
    }

    @Test
    void the_first_start_publishes_no_tick_of_the_past() {
        passes(ofSeconds(301));
        start(EACH_MINUTE);
        passes(ofMinutes(1));

        assertThat(ticks()).containsExactly("00:06");
    }

    @Test
    void a_short_downtime_loses_no_tick() {
        downtime(EACH_MINUTE, ofMinutes(3));

        assertThat(ticks()).containsExactly("00:01", "00:02", "00:03");
    }

    @Test
    void each_tick_of_a_downtime_is_published() {
        downtime("0 0 3 * * *", Duration.ofDays(3));

        assertThat(ticks()).containsExactly("03:00", "03:00", "03:00");
    }

    @Test
    void only_the_ticks_of_the_last_seven_days_are_published() {
        downtime("0 0 3 * * *", Duration.ofDays(4_000));

        assertThat(ticks()).hasSize(7);
    }

    @Test
    void the_newest_tick_is_published_however_late_it_is() {
        downtime("* 0 3 1 2 *", Duration.ofDays(4_000).plusHours(8));

        assertThat(ticks()).containsExactly("03:00:59");
    }

    private void downtime(String cron, Duration length) {
        var first = start(cron);
        passes(ofSeconds(5));
        first.kill();
        passes(length);
        start(cron);
        start(cron);
        passes(ofSeconds(5));
    }

    @Test
    void a_removed_recurring_message_ends_with_its_last_instance() {
        var old = start(EACH_MINUTE);
        new Instance(null);
        passes(ofSeconds(90));

        old.kill();
        passes(ofMinutes(3));

        assertThat(ticks()).containsExactly("00:01");
    }

    @Test
    void a_changed_expression_has_no_ticks_before_its_first_start() {
        var old = start("0 1 * * * *");
        passes(ofSeconds(190));

        old.kill();
        start("0 2,5 * * * *");
        passes(ofMinutes(2));

        assertThat(ticks()).containsExactly("00:01", "00:05");
    }

    @Test
    void a_tick_of_both_expressions_survives_the_downtime_between_them() {
        var old = start("0 1 * * * *");
        passes(ofSeconds(50));
        old.kill();
        passes(ofSeconds(20));

        start("0 1,30 * * * *");
        passes(ofSeconds(5));

        assertThat(ticks()).containsExactly("00:01");
    }

    @Test
    void the_first_tick_of_a_changed_expression_survives_a_downtime() {
        var old = start("@yearly");
        passes(ofSeconds(5));
        old.kill();

        downtime("0 1 * * * *", ofMinutes(2));

        assertThat(ticks()).containsExactly("00:01");
    }

    @Test
    void a_second_change_does_not_take_the_ticks_of_the_first_expression_for_downtime() {
        var first = start(EACH_MINUTE);
        passes(ofSeconds(5));
        first.kill();
        var second = start("@yearly");
        passes(ofMinutes(12));
        second.kill();

        start("0 5 * * * *");
        passes(ofSeconds(5));

        assertThat(ticks()).isEmpty();
    }

    @Test
    void two_versions_side_by_side_publish_the_ticks_of_both_and_a_common_one_once() {
        start("0 */2 * * * *");
        start("0 */3 * * * *");
        passes(ofSeconds(370));

        assertThat(ticks()).containsExactly("00:02", "00:03", "00:04", "00:06");
    }

    @Test
    void a_failing_function_stays_visible_and_loses_no_tick() {
        var one = start(
                "0 1,20 * * * *", tick -> tick.getMinute() == 1 && calls < 30 ? failing(tick) : ReportDue.at(tick));

        passes(ofMinutes(21));
        assertThat(one.tidings().failingTicks())
                .isEqualTo(Map.of("report", "tick 2026-01-01T00:01:00Z: no calendar for 00:01"));

        passes(ofMinutes(20));
        assertThat(ticks()).containsExactly("00:01", "00:20");
        assertThat(one.tidings().failingTicks()).isEmpty();
    }

    @Test
    void a_corrected_version_publishes_the_tick_that_failed() {
        var faulty = start("0 1 * * * *", this::failing);
        passes(ofMinutes(12));

        start("0 1 * * * *");
        passes(ofSeconds(15));

        assertThat(ticks()).containsExactly("00:01");
        assertThat(faulty.tidings().failingTicks()).isEmpty();
    }

    @Test
    void a_function_that_hangs_is_reported_and_keeps_no_other_instance_from_the_tick() {
        var hanging = start("0 1 * * * *", tick -> {
            try {
                requireNonNull(instances.getFirst().process).await(new CountDownLatch(1), ofHours(1));
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return ReportDue.at(tick);
        });
        passes(ofSeconds(130));

        start("0 1 * * * *");
        passes(ofSeconds(5));

        assertThat(hanging.tidings().stuckHandlers()).containsOnlyKeys("recurring:report");
        assertThat(ticks()).containsExactly("00:01");
    }

    @Test
    void an_outage_costs_a_tick_no_attempts() {
        mishaps = new Mishaps() {
            @Override
            public void before(SimulatedProcess process, Call call) throws SQLException {
                if (call.port().endsWith("Outbox") && calls++ < 15) throw new SQLException("gone", "08006");
            }
        };
        start("0 1 * * * *");
        passes(ofMinutes(5));

        assertThat(ticks()).containsExactly("00:01");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Recurrences.replace", "Outbox.reserve", "Connection.commit"})
    void a_tick_is_published_once_if_its_instance_dies_after(String step) {
        mishaps = new Mishaps() {
            @Override
            public void after(SimulatedProcess process, Call call) {
                if (calls > 0 && call.toString().equals(step)) process.die();
            }
        };
        var dying = start(EACH_MINUTE, tick -> {
            calls++;
            return ReportDue.at(tick);
        });
        passes(ofSeconds(65));
        assertThat(dying.service.isAlive()).isFalse();

        mishaps = Mishaps.NONE;
        start(EACH_MINUTE);
        passes(ofMinutes(1));

        assertThat(ticks()).containsExactly("00:01", "00:02");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void a_tick_that_a_failover_loses_comes_again_with_its_id(int secondsInStep) {
        start("0 1 * * * *");
        if (secondsInStep > 0) passes(ofSeconds(secondsInStep));
        servers.lag();
        passes(ofSeconds(90));

        servers.promote();
        passes(ofSeconds(15));

        assertThat(published).hasSize(2);
        assertThat(published.getLast().message().properties())
                .isEqualTo(published.getFirst().message().properties());
    }

    @Test
    void a_last_tick_in_the_future_is_reported() throws Exception {
        var future = Instant.parse("2030-01-01T00:00:00Z");
        var primary = servers.primary();
        servers.dropStandbys();
        primary.parts()
                .transactions()
                .call(transaction -> primary.parts()
                        .recurrences()
                        .replace(
                                transaction.get(),
                                URI.create("urn:simulation:a"),
                                "report",
                                null,
                                new Position(future, future.plusSeconds(60))));

        var one = start(EACH_MINUTE);
        passes(ofSeconds(5));

        assertThat(one.tidings().failingTicks().get("report")).contains("ahead of the database's clock");
    }

    @Test
    void an_instance_that_has_stopped_consuming_publishes_no_tick() {
        var one = start(EACH_MINUTE);
        passes(ofSeconds(90));

        requireNonNull(one.process).start("stopping", one.tidings()::stopConsuming);
        passes(ofMinutes(2));

        assertThat(ticks()).containsExactly("00:01");
    }
}
