package dev.tidings.postgres.internal.jdbc;

import static dev.tidings.postgres.fixtures.Mover.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.fixtures.SilentLine;
import dev.tidings.postgres.fixtures.UncertainCommits;
import dev.tidings.postgres.fixtures.World;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Open connections to the database go silent, new ones work, and the JDBC URL sets no timeout. */
@Tag("faults")
class SilentConnectionsTest {

    @RegisterExtension
    final World world = new World();

    private final SilentLine line = new SilentLine(SharedDatabase.server().port());

    @AutoClose
    private final HikariDataSource pool = pool();

    SilentConnectionsTest() throws IOException {}

    /** Runs before the world drops its schema, which would wait for a transaction that is left behind the line. */
    @AfterEach
    void endSilentSessions() throws IOException {
        line.close();
    }

    @Test
    void the_relay_goes_on_when_all_connections_go_silent_during_its_claim() throws Exception {
        world.refuseReservations();
        try (var mover = mover(UnaryOperator.identity())) {
            mover.publish(1, 1);
            await().until(() -> world.outboxDepth() == 0);
            // Without a login timeout, a silent login would stop the pool itself.
            await().until(() -> pool.getHikariPoolMXBean().getTotalConnections() == pool.getMaximumPoolSize());

            line.silenceAt("outbox_claim");
            await().until(line::hasSilenced);
            line.silenceOpenConnections();
            mover.publish(2, 3);

            await().untilAsserted(() -> assertThat(mover.heard()).isEqualTo(numbers(1, 3)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".inbox (", "COMMIT"})
    void a_message_takes_effect_although_its_silent_transaction_holds_a_lock(String statement) throws Exception {
        world.execute("alter table {schema}.effect add unique (id)");
        var isFirst = new AtomicBoolean(true);
        var effects = Subscription.of("effects.queue").on(Moved.class, (message, tx) -> {
            world.effect(tx::connection, "chair", "mover");
            if (isFirst.getAndSet(false)) line.silenceAt(statement);
        });
        try (var mover = mover(builder -> builder.subscribe(effects))) {
            mover.tidings().publisher().publish(new Moved("chair", 1));

            await().until(() -> line.hasSilenced() && world.effects("chair") == 1);
        }
    }

    @Test
    void a_transaction_that_goes_silent_within_a_large_message_is_ended() throws Exception {
        try (var mover = mover(builder -> builder.types(Noted.class))) {
            line.silenceAt("the end of the note");

            assertThatThrownBy(() -> mover.tidings().inTransaction(tx -> {
                        world.effect(tx::connection, "chair", "mover");
                        tx.publish(new Noted("n".repeat(150_000) + "the end of the note".repeat(2)));
                    }))
                    .isInstanceOf(UnavailableException.class);

            await().until(() ->
                    world.count("select count(*) from pg_locks where relation = '{schema}.effect'::regclass") == 0);
        }
    }

    @Test
    void a_held_write_that_meets_the_connections_own_timeout_has_its_session_ended() {
        // Behind a wrapper, held writes leave before the commit.
        var store = PostgresStore.of(new UncertainCommits(pool).dataSource(), world.schema());
        var key = new InboxKey("effects.queue", URI.create("urn:tidings:test"), "chair", Instant.EPOCH);

        assertThatThrownBy(() -> store.parts().transactions().call(tx -> {
                    world.effect(tx, "chair", "mover");
                    line.silenceAt(".inbox (");
                    tx.get().setNetworkTimeout(Runnable::run, 100);
                    return LastWrites.held(tx.get(), () -> store.parts().inbox().add(tx.get(), List.of(key), Map.of()));
                }))
                .isInstanceOf(UnavailableException.class)
                .isNotInstanceOf(UnconfirmedException.class);

        await().until(() -> store.parts().outboxView().waiting(1) == 0 // each call of the store ends such sessions
                && world.count("select count(*) from pg_locks where relation = '{schema}.effect'::regclass") == 0);
    }

    @EventType("thing.noted")
    record Noted(String text) {}

    private Mover mover(UnaryOperator<Tidings.Builder> more) {
        return new Mover(PostgresStore.of(pool, world.schema()), more);
    }

    private HikariDataSource pool() {
        var server = SharedDatabase.server();
        // Without names for statements, the line sees the text of each.
        var url = "jdbc:postgresql://127.0.0.1:" + line.port() + "/" + SharedDatabase.name() + "?prepareThreshold=0";
        return OwnSchema.pool(url, server.user(), server.password());
    }
}
