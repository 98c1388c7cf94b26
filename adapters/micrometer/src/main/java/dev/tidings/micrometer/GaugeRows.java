package dev.tidings.micrometer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Gauges of one name, whose series come and go. A series stays registered while its value changes. Micrometer's
 * {@code MultiGauge} would replace it, and a scrape at that moment would miss it, or find it twice and fail. Thread-safe.
 */
final class GaugeRows {

    private final MeterRegistry registry;
    private final String name;
    private final String description;
    private final @Nullable String unit;
    private final Map<Tags, AtomicReference<Number>> values = new HashMap<>(); // guarded by this

    GaugeRows(MeterRegistry registry, String name, String description, @Nullable String unit) {
        this.registry = registry;
        this.name = name;
        this.description = description;
        this.unit = unit;
    }

    record Row(Tags tags, Number value) {}

    /** Shows these series, and removes all others. */
    synchronized void show(List<Row> rows) {
        var gone = new HashSet<>(values.keySet());
        for (var row : rows) {
            gone.remove(row.tags());
            values.computeIfAbsent(row.tags(), tags -> register(row)).set(row.value());
        }
        for (var tags : gone) {
            values.remove(tags);
            remove(tags);
        }
    }

    private AtomicReference<Number> register(Row row) {
        remove(row.tags()); // an earlier instance of Tidings may have left it in this registry
        var value = new AtomicReference<>(row.value());
        Gauge.builder(name, value::get)
                .tags(row.tags())
                .description(description)
                .baseUnit(unit)
                .register(registry);
        return value;
    }

    private void remove(Tags tags) {
        registry.removeByPreFilterId(new Meter.Id(name, tags, unit, description, Meter.Type.GAUGE));
    }
}
