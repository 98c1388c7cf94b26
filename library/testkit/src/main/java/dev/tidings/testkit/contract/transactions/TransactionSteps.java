package dev.tidings.testkit.contract.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.transaction.Messaging;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Steps that work in the fixture's transactions. Published messages stay in the fixture's outbox. */
final class TransactionSteps {

    private final TransactionsFixture fixture;
    private final List<Long> heard = new CopyOnWriteArrayList<>();

    TransactionSteps(TransactionsFixture fixture) {
        this.fixture = fixture;
    }

    @EventType("contract.noted")
    record Noted(String text) {}

    UnitOfWork unitOfWork() {
        return Messaging.of(
                        URI.create("/contract"),
                        InMemoryBroker.create().connect(),
                        new TextFormat(),
                        MessageTypes.of(List.of(Noted.class)),
                        MessageTracing.NONE,
                        Interception.NONE,
                        Environment.system())
                .unitOfWork(fixture.transactions(), new StoreInTest());
    }

    /** Returns the number of committed rows in the outbox. */
    long committed() throws SQLException {
        return fixture.store().parts().outboxView().status().pending();
    }

    /** Returns, for each reported commit, the number of rows that were visible at that moment. */
    List<Long> heard() {
        return heard;
    }

    /** Writes a row directly. */
    void write(Connection connection) throws SQLException {
        var properties = new MessageProperties(
                "text/plain",
                null,
                "by hand",
                "correlation",
                null,
                "contract.happened",
                "/contract",
                Instant.now(),
                Map.of());
        var message = new OutgoingMessage("contract.events", "contract.happened", properties, new byte[0]);
        fixture.store().parts().outbox().outbox().add(connection, List.of(new PendingMessage(message, "ada", false)));
    }

    private final class StoreInTest implements PublishStrategy {

        @Override
        public Instant now(Supplier<Connection> connection) {
            throw new UnsupportedOperationException("these cases schedule nothing");
        }

        @Override
        public void beforeCommit(List<PendingMessage> messages, Supplier<Connection> connection) {
            try {
                fixture.store().parts().outbox().outbox().add(connection.get(), messages);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void committed(List<PendingMessage> messages) {
            try {
                heard.add(TransactionSteps.this.committed());
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void schedule(PendingMessage message, Instant due, Supplier<Connection> connection) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean cancel(URI source, String id, Supplier<Connection> connection) {
            throw new UnsupportedOperationException();
        }
    }

    /** A format that only encodes messages. */
    private static final class TextFormat implements MessageFormat {

        @Override
        public Encoded encode(Message<?> message) {
            return new Encoded("text/plain", message.data().toString().getBytes(UTF_8));
        }

        @Override
        public Message<?> decode(IncomingMessage incoming, MessageTypes types) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String encodeData(Record data) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T extends Record> T decodeData(String text, Class<T> dataClass) {
            throw new UnsupportedOperationException();
        }
    }
}
