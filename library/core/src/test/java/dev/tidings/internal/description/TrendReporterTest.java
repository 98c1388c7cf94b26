package dev.tidings.internal.description;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.UnavailableException;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.store.TrendRecords.Measurement;
import dev.tidings.internal.store.TrendRecords.QueueCount;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrendReporterTest {

    private final MessageCounts counts = new MessageCounts();
    private final Map<Long, List<Measurement>> stored = new HashMap<>();
    private long now;
    private boolean losesAnswers;
    private final TrendReporter reporter = new TrendReporter(
            (instance, number, measurements, isLast) -> {
                stored.putIfAbsent(number, measurements);
                if (losesAnswers) throw new UnavailableException("no answer");
            },
            ThisInstance.named("one", URI.create("urn:test"), List.of("mails")),
            counts,
            () -> Map.of("mails", Duration.ZERO),
            () -> now);

    private void tenSecondsPass() {
        now += Duration.ofSeconds(10).toNanos();
        reporter.run();
    }

    @Test
    void an_idle_instance_reports_once_a_minute_and_a_busy_one_at_each_measurement() {
        reporter.start(true);
        for (int i = 0; i < 12; i++) tenSecondsPass();
        assertThat(stored).hasSize(3);

        counts.of("mails").failed();
        reporter.run();
        assertThat(stored).hasSize(3);
        tenSecondsPass();
        assertThat(stored).hasSize(4);
    }

    @Test
    void counts_survive_a_long_outage_once_and_in_bounded_memory() {
        reporter.start(true);
        losesAnswers = true;
        for (int i = 0; i < 2_000; i++) {
            counts.of("mails").handled(1);
            tenSecondsPass();
        }
        losesAnswers = false;
        reporter.end();

        var all = stored.values().stream().flatMap(List::stream).flatMap(each -> each.queues().values().stream());
        assertThat(all.mapToLong(QueueCount::handled).sum()).isEqualTo(2_000);
        stored.keySet().removeAll(List.of(1L, 2L)); // the start, and the report whose answer was lost
        assertThat(stored.values().stream().flatMap(List::stream))
                .hasSize(TrendReporter.MOST_KEPT)
                .anyMatch(each -> each.ago().toHours() == 3)
                .allMatch(each -> each.queues().values().stream().allMatch(count -> count.oldest() == null));
    }

    @Test
    void the_version_of_the_application_comes_from_its_only_jar(@TempDir Path directory) throws IOException {
        var jar = directory.resolve("shop.jar");
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Implementation-Version", "2.4.0");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();

        assertThat(ThisInstance.applicationVersion(jar.toString())).isEqualTo("2.4.0");
        for (var other : List.of("", directory.toString(), jar + File.pathSeparator + jar))
            assertThat(ThisInstance.applicationVersion(other)).isNull();
    }
}
