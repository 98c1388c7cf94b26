package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.StoreException;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamConflictException;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tagged;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.BoundedCalls;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Appends without a transaction of the application. */
@Tag("faults")
class AppendAloneTest {

    private static final StreamId ADA = StreamId.of("guest", "ada");

    @RegisterExtension
    final World world = new World();

    @EventType("guest.came")
    record Came(int night) {}

    @EventType("guest.lodged")
    record Lodged(@Tagged("room") String room) {}

    @EventType("guest.named")
    record Named(
            @Subject String guest,
            @Personal(of = "guest") @Nullable String name) {}

    private Tidings start() {
        return world.start(application -> application
                .types(Came.class, Lodged.class, Named.class)
                .masterKeys(Base64.getEncoder().encodeToString(new byte[32])));
    }

    private static List<Object> data(Tidings tidings) {
        return tidings.events().read(ADA, 0, 100).stream()
                .<Object>map(StoredEvent::data)
                .toList();
    }

    @Test
    void each_kind_of_event_is_committed_and_a_conflict_stores_nothing() {
        var tidings = start();
        var events = tidings.events();

        assertThat(events.append(ADA, ExpectedVersion.noStream(), List.of(new Came(1))))
                .isEqualTo(1);
        assertThat(events.append(ADA, ExpectedVersion.exactly(1), List.of(new Came(2), new Lodged("7"))))
                .isEqualTo(3);
        assertThat(events.append(ADA, ExpectedVersion.any(), List.of(new Named("ada", "Lovelace"))))
                .isEqualTo(4);
        for (var late : List.<Record>of(new Came(3), new Lodged("8"), new Named("ada", "Byron")))
            assertThatThrownBy(() -> events.append(ADA, ExpectedVersion.exactly(1), List.of(late)))
                    .isInstanceOfSatisfying(
                            StreamConflictException.class,
                            e -> assertThat(e.version()).isEqualTo(4));

        assertThat(data(tidings))
                .containsExactly(new Came(1), new Came(2), new Lodged("7"), new Named("ada", "Lovelace"));
        assertThat(world.count("select count(*) from {schema}.event_tag")).isEqualTo(1);
        assertThat(world.texts("select data from {schema}.event")).noneMatch(text -> text.contains("Lovelace"));
    }

    @Test
    void a_refused_commit_is_thrown_by_the_call_and_stores_none_of_the_events() throws SQLException {
        var tidings = start();
        world.execute("alter table {schema}.event add unique (data) deferrable initially deferred");

        assertThatThrownBy(() -> tidings.events().append(ADA, ExpectedVersion.any(), List.of(new Came(1), new Came(1))))
                .isInstanceOf(StoreException.class);

        assertThat(tidings.events().append(ADA, ExpectedVersion.noStream(), List.of(new Came(2))))
                .isEqualTo(1);
    }

    @Test
    void a_lost_connection_is_an_unconfirmed_append() throws SQLException {
        var tidings = start();
        try (var other = world.dataSource().getConnection();
                var statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("lock table " + world.schema() + ".event_stream");
            var append = CompletableFuture.supplyAsync(
                    () -> tidings.events().append(ADA, ExpectedVersion.noStream(), List.of(new Came(1))),
                    task -> Thread.ofPlatform().start(task));

            await().until(() -> world.count("select count(pg_terminate_backend(pid)) from pg_locks"
                            + " where not granted and relation = '{schema}.event_stream'::regclass")
                    > 0);

            assertThatThrownBy(append::join).hasCauseInstanceOf(UnconfirmedException.class);
            other.rollback();
        }
    }

    @Test
    void an_append_that_gets_no_connection_is_not_in_doubt() {
        var isDown = new AtomicBoolean();
        var pool = BoundedCalls.proxy(DataSource.class, (method, arguments) -> {
            if (isDown.get()) throw new SQLTransientConnectionException("no connection is available");
            return BoundedCalls.invoke(world.dataSource(), method, arguments);
        });
        var tidings = world.start(application ->
                application.store(PostgresStore.of(pool, world.schema())).types(Came.class));

        isDown.set(true);
        assertThatThrownBy(() -> tidings.events().append(ADA, ExpectedVersion.any(), List.of(new Came(1))))
                .isExactlyInstanceOf(UnavailableException.class);
        isDown.set(false);
    }

    @Test
    void work_with_a_transaction_must_pass_it() {
        var tidings = start();

        assertThatThrownBy(() -> tidings.inTransaction(
                        tx -> tidings.events().append(ADA, ExpectedVersion.any(), List.of(new Came(1)))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("guest/ada", "append(tx, …)");
        assertThatThrownBy(() -> tidings.events().append(ADA, ExpectedVersion.any(), List.of()))
                .hasMessageContaining("1 to 1000 events");

        assertThat(data(tidings)).isEmpty();
    }
}
