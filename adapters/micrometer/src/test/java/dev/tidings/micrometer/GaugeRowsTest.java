package dev.tidings.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.micrometer.GaugeRows.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class GaugeRowsTest {

    private static final Tags BELL = Tags.of("queue", "bell");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final GaugeRows rows = rows();

    @Test
    void a_series_keeps_its_gauge_while_its_value_changes() {
        rows.show(List.of(new Row(BELL, 1), new Row(Tags.of("queue", "door"), 1)));
        var first = registry.get("waiting").tags(BELL).gauge();

        rows.show(List.of(new Row(BELL, 2)));

        assertThat(registry.get("waiting").gauges()).singleElement().isSameAs(first);
        assertThat(first.value()).isEqualTo(2);
    }

    @Test
    void a_later_instance_takes_a_series_over() {
        rows.show(List.of(new Row(BELL, 1)));

        rows().show(List.of(new Row(BELL, 2)));

        assertThat(registry.get("waiting").gauge().value()).isEqualTo(2);
    }

    private GaugeRows rows() {
        return new GaugeRows(registry, "waiting", "Waiting messages", null);
    }
}
