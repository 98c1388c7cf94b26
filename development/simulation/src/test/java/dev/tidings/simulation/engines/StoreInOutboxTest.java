package dev.tidings.simulation.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.AlreadyScheduledException;
import dev.tidings.MessageProperties;
import dev.tidings.RelaySettings;
import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.outbox.Relay;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Schedule;
import dev.tidings.simulation.PortStub;
import dev.tidings.spi.Environment;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The exceptions of a transaction whose outbox fails. */
class StoreInOutboxTest {

    private static final URI SOURCE = URI.create("urn:test");

    private final InMemoryStore store = InMemoryStore.create();

    private interface Answer {
        boolean get() throws SQLException;
    }

    @Test
    void a_database_that_does_not_answer_is_unavailable() {
        var strategy = strategy(() -> {
            throw new SQLException("no answer", "08006");
        });

        assertThatThrownBy(() -> strategy.beforeCommit(List.of(message()), this::connection))
                .isInstanceOf(UnavailableException.class);
        assertThatThrownBy(() -> strategy.schedule(message(), Instant.EPOCH, this::connection))
                .isInstanceOf(UnavailableException.class);
        assertThatThrownBy(() -> strategy.cancel(SOURCE, "m1", this::connection))
                .isInstanceOf(UnavailableException.class);
    }

    @Test
    void other_database_errors_name_the_failed_operation() {
        var strategy = strategy(() -> {
            throw new SQLException("no such table", "42P01");
        });

        assertThatThrownBy(() -> strategy.beforeCommit(List.of(message()), this::connection))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("id=m1")
                .hasMessageContaining("cannot be stored in the outbox");
        assertThatThrownBy(() -> strategy.schedule(message(), Instant.EPOCH, this::connection))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("cannot be scheduled");
        assertThatThrownBy(() -> strategy.cancel(SOURCE, "m1", this::connection))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("cancel m1");
    }

    @Test
    void unstorable_text_is_an_illegal_argument() {
        var strategy = strategy(() -> {
            throw new SQLException("a character that is none", "22021");
        });

        assertThatThrownBy(() -> strategy.beforeCommit(List.of(message()), this::connection))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("id=m1");
        assertThatThrownBy(() -> strategy.schedule(message(), Instant.EPOCH, this::connection))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("id=m1");
        assertThatThrownBy(() -> strategy.cancel(SOURCE, "m1", this::connection))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void scheduling_twice_fails_with_the_id() {
        assertThatThrownBy(() -> strategy(() -> false).schedule(message(), Instant.EPOCH, this::connection))
                .isInstanceOf(AlreadyScheduledException.class)
                .hasMessageContaining("id=m1")
                .hasMessageContaining("cancel it first");
    }

    @Test
    void cancel_reports_whether_it_succeeded() {
        assertThat(strategy(() -> true).cancel(SOURCE, "m1", this::connection)).isTrue();
        assertThat(strategy(() -> false).cancel(SOURCE, "m1", this::connection)).isFalse();
    }

    private PublishStrategy strategy(Answer answer) {
        var parts = store.parts().outbox();
        var outbox = PortStub.of(Outbox.class, parts.outbox(), (method, real) -> answer.get());
        return Relay.of(
                        ForwardingStore.withOutbox(
                                store,
                                new OutboxParts(
                                        outbox, new Answering(answer), parts.lanes(), parts.records(), parts.signal())),
                        InMemoryBroker.create().connect(),
                        "one",
                        RelaySettings.DEFAULT,
                        Environment.system())
                .publishStrategy();
    }

    private Connection connection() {
        try {
            return store.dataSource().getConnection();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static PendingMessage message() {
        var message =
                new OutgoingMessage("", Stage.QUEUE, MessageProperties.none().messageId("m1"), new byte[0]);
        return new PendingMessage(message, null, true);
    }

    private record Answering(Answer answer) implements Schedule {

        @Override
        public Instant now(Connection transaction) {
            return Instant.EPOCH;
        }

        @Override
        public boolean add(Connection transaction, PendingMessage message, Instant due) throws SQLException {
            return answer.get();
        }

        @Override
        public boolean cancel(Connection transaction, URI source, String id) throws SQLException {
            return answer.get();
        }

        @Override
        public Moved move(int limit) {
            return new Moved(0, null);
        }
    }
}
