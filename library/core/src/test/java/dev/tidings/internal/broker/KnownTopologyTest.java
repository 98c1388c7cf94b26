package dev.tidings.internal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.broker.KnownTopology.Kind;
import dev.tidings.internal.broker.KnownTopology.Part;
import dev.tidings.spi.Environment;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KnownTopologyTest {

    @Test
    void a_queue_that_nobody_watches_counts_as_lost_since_it_was_last_found() {
        var read = new Part(Kind.QUEUE, "read");
        var paused = new Part(Kind.QUEUE, "paused");
        var known = new KnownTopology(Environment.system(), "read"::equals);
        known.begin("marker", () -> {});
        known.remember(TopologyRecords.Past.NONE);
        known.found(read);
        known.found(paused);
        var found = known.lastSeen(paused);
        while (!Instant.now().isAfter(found)) Thread.onSpinWait();

        assertThat(known.present(true).get(read)).isAfter(found);
        known.missed(paused, true);

        assertThat(known.lost()).isEqualTo(Map.of(paused, found));
    }
}
