package dev.tidings.postgres.internal.jdbc;

import static dev.tidings.postgres.fixtures.Mover.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.fixtures.OnlyRelays;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.ReplicatedPostgres;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database becomes another server while a service runs. */
@Tag("faults")
public class FailoverTest {

    public static final String TO_PRIMARY = "?targetServerType=primary";

    /** Does what a move by logical replication does, which copies no sequence. */
    static final String FORGET_SEQUENCES = """
        do $$
        declare
            each regclass;
        begin
            for each in select oid from pg_class where relkind = 'S' and relnamespace = '{schema}'::regnamespace loop
                execute format('alter sequence %s restart', each);
            end loop;
        end $$""";

    @TempDir
    Path directory;

    private ReplicatedPostgres servers;

    @BeforeEach
    void startServers() throws Exception {
        servers = new ReplicatedPostgres(directory);
    }

    @AfterEach
    void stopServers() {
        if (servers != null) servers.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void all_events_of_a_promoted_standby_leave_in_order_although_it_lacks_earlier_ones(boolean onlyRelays)
            throws Exception {
        if (onlyRelays) servers.onPrimary(OnlyRelays.script("tidings"));
        try (var mover = Mover.on(servers.pool(TO_PRIMARY))) {
            mover.publish(1, 5);
            awaitEmptyOutbox(mover, 5);
            servers.cutOffStandby();
            mover.publish(6, 100);
            awaitEmptyOutbox(mover, 100);

            servers.failOver();
            mover.publish(101, 200);

            awaitEmptyOutbox(mover, 200);
            assertThat(mover.heard()).isEqualTo(numbers(1, 200));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("release-large")
    void all_events_leave_in_order_after_a_crash_has_lost_asynchronous_commits(boolean onlyRelays) throws Exception {
        if (onlyRelays) servers.onPrimary(OnlyRelays.script("tidings"));
        servers.onPrimary("alter system set wal_writer_delay = '10s'");
        servers.onPrimary("select pg_reload_conf()");
        try (var mover = Mover.on(servers.pool(TO_PRIMARY + "&options=-c%20synchronous_commit=off"))) {
            mover.publish(1, 50);
            awaitEmptyOutbox(mover, 50);
            var before = servers.onPrimary(KnownServers.in("select {server}"));

            servers.crashPrimary();
            mover.publish(51, 150);

            awaitEmptyOutbox(mover, 150);
            assertThat(mover.heard()).isEqualTo(numbers(1, 150));
            assertThat(servers.onPrimary(KnownServers.in("select {server}"))).isNotEqualTo(before);
        }
    }

    @Test
    void a_projection_applies_all_events_after_a_switchover_and_back() throws Exception {
        try (var mover = Mover.projecting(servers.pool(TO_PRIMARY))) {
            mover.append(1, 3);
            awaitEffects(numbers(1, 3));

            servers.switchOver();
            awaitNoLag(mover);
            servers.switchOver();
            mover.append(4, 43);

            awaitEffects(numbers(1, 43));
        }
    }

    @Test
    void a_projection_continues_with_the_events_of_a_promoted_standby() throws Exception {
        try (var mover = Mover.projecting(servers.pool(TO_PRIMARY))) {
            mover.append(1, 3);
            awaitEffects(numbers(1, 3));
            servers.cutOffStandby();
            mover.append(4, 100);
            awaitEffects(numbers(1, 100));

            servers.failOver();
            mover.append(101, 200);

            awaitEffects(Stream.concat(numbers(1, 3).stream(), numbers(101, 200).stream())
                    .toList());
        }
    }

    @Test
    @Tag("release-large")
    void a_projection_works_on_a_promoted_standby_that_has_not_heard_of_it() throws Exception {
        servers.cutOffStandby();
        try (var mover = Mover.projecting(servers.pool(TO_PRIMARY))) {
            mover.append(1, 3);
            awaitEffects(numbers(1, 3));

            servers.failOver();
            mover.append(4, 6);

            awaitEffects(numbers(4, 6));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("release-large")
    void a_running_service_follows_a_move_that_copies_no_sequences(boolean onlyRelays) throws Exception {
        if (onlyRelays) servers.onPrimary(OnlyRelays.script("tidings"));
        try (var mover = Mover.projecting(servers.pool(TO_PRIMARY))) {
            mover.append(1, 50);
            mover.publish(1, 50);
            awaitEffects(numbers(1, 50));
            awaitEmptyOutbox(mover, 50);
            servers.cutOffStandby();
            servers.promoteStandby();
            servers.onStandby(FORGET_SEQUENCES.replace("{schema}", "tidings"));

            servers.moveClients();
            mover.publish(51, 60);
            mover.append(51, 60);

            awaitEffects(numbers(1, 60));
            awaitEmptyOutbox(mover, 60);
            assertThat(mover.heard()).isEqualTo(numbers(1, 60));
        }
    }

    @Test
    @Tag("release-large")
    void a_pool_that_has_moved_to_the_standby_returns_to_the_primary() throws Exception {
        var pool = servers.pool("");
        var store = PostgresStore.of(pool);
        var effects = Subscription.of("effects.queue")
                .on(
                        Moved.class,
                        (message, tx) -> Mover.effect(tx, message.data().number()));
        try (var mover = new Mover(store, builder -> builder.subscribe(effects))) {
            servers.stopPrimary();
            await().untilAsserted(() -> assertThat(catchThrowable(store.parts().troubles()::find))
                    .hasMessageContaining("standby")
                    .hasMessageContaining("targetServerType=primary"));
            for (long number : numbers(1, 20)) mover.tidings().publisher().publish(new Moved("chair", number));

            servers.restartPrimary();

            awaitEffects(numbers(1, 20));
            assertThat(servers.onPrimary("select id from tidings.unhandled")).isEmpty();
        }
    }

    @Test
    @Tag("release-large")
    void a_store_that_runs_no_service_reads_from_a_standby() throws Exception {
        servers.cutOffStandby();
        servers.stopPrimary();

        assertThat(PostgresStore.of(servers.pool("")).parts().backlogs()).isEmpty();
    }

    private void awaitEmptyOutbox(Mover mover, long last) {
        await().until(() -> mover.heard().contains(last)
                && servers.onPrimary("select id from tidings.outbox").isEmpty());
    }

    private static void awaitNoLag(Mover mover) {
        await().ignoreExceptions().until(() -> mover.status().behind() == 0);
    }

    private void awaitEffects(List<Long> numbers) {
        await().untilAsserted(() -> assertThat(effects()).isEqualTo(numbers));
    }

    private List<Long> effects() throws SQLException {
        return servers.onPrimary("select number from effect order by number").stream()
                .map(Long::valueOf)
                .toList();
    }
}
