package dev.tidings.internal.consumer.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.OrderRecords.Binding;
import dev.tidings.internal.store.OrderRecords.Start;
import dev.tidings.spi.ForwardingEnvironment;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OtherBindingsTest {

    private static final Binding BILLED = new Binding("bills", "customer.billed");
    private static final List<Start> USED = List.of(new Start(BILLED, 1, 1, true));
    private static final List<Start> UNUSED = List.of(new Start(BILLED, 1, 1, false));

    private Duration now = Duration.ZERO;
    private final OtherBindings others = new OtherBindings(new ForwardingEnvironment() {
        @Override
        public long nanoTime() {
            return now.toNanos();
        }
    });

    @Test
    void the_binding_of_an_older_version_stops_counting_with_its_last_instance() {
        assertThat(others.counting(USED)).containsExactly(BILLED);

        assertThat(others.counting(UNUSED)).isEmpty();
    }

    @Test
    void the_binding_of_a_newer_version_counts_while_its_only_instance_restarts() {
        assertThat(others.counting(List.of())).isEmpty();
        assertThat(others.counting(USED)).containsExactly(BILLED);

        now = Duration.ofSeconds(119);
        assertThat(others.counting(UNUSED)).containsExactly(BILLED);

        now = Duration.ofSeconds(121);
        assertThat(others.counting(UNUSED)).isEmpty();
    }
}
