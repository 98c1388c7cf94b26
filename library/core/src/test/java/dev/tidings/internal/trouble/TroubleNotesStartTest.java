package dev.tidings.internal.trouble;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Trouble;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TroubleNotesStartTest {

    @Test
    void an_instance_that_is_still_connecting_notes_only_its_other_troubles() throws Exception {
        var connecting = TroubleKind.BROKER_DISCONNECTED.at("", 1, "connecting to sea");
        var tick = TroubleKind.TICK_FAILS.at("report", 1, "no paper");
        var first = new CompletableFuture<List<Trouble>>();
        var records = new TroubleRecords() {
            @Override
            public List<Trouble> find() {
                return List.of();
            }

            @Override
            public void note(String instance, List<Trouble> troubles, Duration validity) {
                first.complete(troubles);
            }

            @Override
            public List<Lease> leases() {
                throw new UnsupportedOperationException();
            }

            @Override
            public String address() {
                throw new UnsupportedOperationException();
            }
        };
        var notes = new TroubleNotes(
                records, URI.create("urn:ship"), () -> List.of(connecting, tick), Environment.system());

        notes.run();

        assertThat(first.get()).containsExactly(tick);
    }
}
