package dev.tidings.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InboxKeeperTest {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final Queue<Map<String, Instant>> kept = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable Error> fault = new AtomicReference<>();
    private final InboxKeeper keeper = new InboxKeeper(new Noting(), Duration.ofDays(7));
    private final Housekeeper housekeeper = new Housekeeper(Environment.system());

    @BeforeEach
    void add() {
        housekeeper.add("inbox-keeper", keeper);
    }

    @AfterEach
    void close() {
        housekeeper.close();
    }

    @Test
    void the_newest_handled_message_is_the_progress() {
        keeper.handled(key("bell", NOON));
        keeper.handled(key("bell", NOON.plusSeconds(2)));
        keeper.handled(key("bell", NOON.plusSeconds(1)));
        keeper.handled(key("door", NOON.minusSeconds(1)));

        housekeeper.start();

        await().until(() -> !kept.isEmpty());
        assertThat(kept).first().isEqualTo(Map.of("bell", NOON.plusSeconds(2), "door", NOON.minusSeconds(1)));
    }

    @Test
    void a_message_without_a_time_is_no_progress() {
        keeper.handled(key("bell", Message.UNKNOWN_TIME));
        keeper.handled(key("door", NOON));

        housekeeper.start();

        await().until(() -> !kept.isEmpty());
        assertThat(kept).first().isEqualTo(Map.of("door", NOON));
    }

    @Test
    void h34_the_keeper_continues_after_an_error() {
        fault.set(new LinkageError("as this test wants it"));
        keeper.handled(key("bell", NOON));

        housekeeper.start();

        await().until(() -> !kept.isEmpty());
        assertThat(kept).first().isEqualTo(Map.of("bell", NOON));
    }

    private static InboxKey key(String consumer, Instant time) {
        return new InboxKey(consumer, URI.create("urn:test"), "1", time);
    }

    private final class Noting implements Inbox {

        @Override
        public List<DeduplicationResult> look(List<Sought> messages) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean add(Connection transaction, List<InboxKey> keys, Map<String, Note> notes) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Marked> markedWith(String consumer, Collection<String> origins) {
            return List.of();
        }

        @Override
        public boolean hasNamedRuns(String consumer) {
            return false;
        }

        @Override
        public List<Long> contentsOf(InboxKey key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void keep(Map<String, Instant> progress, Duration retention) {
            var now = fault.getAndSet(null);
            if (now != null) throw now;
            kept.add(Map.copyOf(progress));
        }
    }
}
