package dev.tidings.simulation;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.RelaySettings;
import dev.tidings.internal.outbox.Relay;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Schedule;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.net.URI;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How often a relay polls for scheduled messages, depending on the last answer. */
class DueMessagesTest {

    private final Simulation simulation = new Simulation(1);
    private final SimulatedProcess process = new SimulatedProcess(simulation, "one", Duration.ZERO);
    private final InMemoryStore store = InMemoryStore.create(simulation);
    private final List<Long> moves = new ArrayList<>();

    @Test
    void a_relay_polls_five_times_a_second_beside_another() {
        assertThat(movesInTenSeconds(0, Duration.ZERO)).isBetween(49, 53);
    }

    @Test
    void a_relay_continues_at_once_with_more_due() {
        assertThat(movesInTenSeconds(500, Duration.ZERO)).isBetween(4_900, 5_100);
    }

    @Test
    void a_relay_waits_until_the_next_due_time() {
        assertThat(movesInTenSeconds(0, Duration.ofMillis(700))).isBetween(14, 16);
    }

    @Test
    void a_relay_polls_every_second_before_a_distant_message() {
        assertThat(movesInTenSeconds(0, Duration.ofMinutes(2))).isBetween(10, 12);
    }

    @Test
    void a_relay_polls_every_second_without_messages() {
        assertThat(movesInTenSeconds(0, null)).isBetween(10, 12);
    }

    private int movesInTenSeconds(int count, @Nullable Duration untilNext) {
        var parts = store.parts().outbox();
        var broker = InMemoryBroker.create().connect();
        var relay = Relay.of(
                ForwardingStore.withOutbox(
                        store,
                        new OutboxParts(
                                parts.outbox(),
                                new Saying(new Schedule.Moved(count, untilNext)),
                                parts.lanes(),
                                parts.records(),
                                parts.signal())),
                broker,
                "one",
                RelaySettings.DEFAULT,
                process);
        process.start("main", relay::start);
        simulation.run(() -> false, 1_000_000, ofSeconds(10));
        return moves.size();
    }

    private final class Saying implements Schedule {

        private final Moved moved;

        Saying(Moved moved) {
            this.moved = moved;
        }

        @Override
        public Instant now(Connection transaction) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean add(Connection transaction, PendingMessage message, Instant due) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean cancel(Connection transaction, URI source, String id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Moved move(int limit) {
            moves.add(simulation.now());
            return moved;
        }
    }
}
