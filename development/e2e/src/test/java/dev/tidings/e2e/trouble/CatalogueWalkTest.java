package dev.tidings.e2e.trouble;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.tidings.internal.trouble.TroubleKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each trouble of the catalogue, sees it in the metric, the health, the doctor, the console and the alert,
 * applies the remedy, and sees all of them clear. The cases run side by side, on RabbitMQ, Kafka and PostgreSQL.
 * {@code -Dtidings.troubles=REGEX} chooses cases by their codes.
 */
@Tag("rabbitmq")
@Tag("prometheus")
@Tag("release-prometheus")
class CatalogueWalkTest {

    /** More cases would use up the connections of the database. */
    private static final int AT_ONCE = 16;

    @TempDir
    Path directory;

    @TestFactory
    Stream<DynamicTest> each_trouble_shows_everywhere_until_it_is_fixed() throws IOException {
        var cases = Case.all();
        var chosen = System.getProperty("tidings.troubles");
        if (chosen != null) cases.keySet().removeIf(kind -> !kind.code().matches(chosen));
        var walks = new EnumMap<TroubleKind, Future<?>>(TroubleKind.class);
        var vhosts = cases.keySet().stream().map(CatalogueWalkTest::nameOf).toList();
        try (var servers = new Servers(directory, vhosts);
                var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            cases.forEach((kind, each) -> walks.put(kind, threads.submit(() -> walk(kind, each, servers))));
        }
        return walks.entrySet().stream().map(walk -> dynamicTest(walk.getKey().code(), walk.getValue()::get));
    }

    private static String nameOf(TroubleKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static Ward.Transport transportOf(TroubleKind kind) {
        if (KafkaCases.all().containsKey(kind)) return Ward.Transport.KAFKA;
        return kind == TroubleKind.SNAPSHOT_OLD || kind == TroubleKind.QUEUE_SHARED
                ? Ward.Transport.POSTGRES
                : Ward.Transport.RABBITMQ;
    }

    private TroubleKind walk(TroubleKind kind, Case chosen, Servers servers) throws Exception {
        try (var ward = new Ward(nameOf(kind), servers, transportOf(kind));
                var faces = new Faces(ward)) {
            var remedy = chosen.cause(ward);

            faces.awaitInAll(kind);
            var troubled = new AtomicReference<List<String>>();
            Faces.patiently().alias("alert").untilAsserted(() -> {
                troubled.set(ward.troubledScrapes());
                alerts(kind, ward.healthyScrape(), troubled.get()).check(directory);
            });

            remedy.apply();
            var cleared = faces.awaitAllClear();
            alerts(kind, ward.healthyScrape(), troubled.get())
                    .lasts(2, List.of(cleared))
                    .thenNothingFires()
                    .check(directory);
            return kind;
        } finally {
            servers.caseEnded();
        }
    }

    private static Timeline alerts(TroubleKind kind, String healthy, List<String> troubled) {
        return new Timeline()
                .lasts(20, List.of(healthy))
                .thenNothingFires()
                .lasts(30, troubled)
                .thenFires(kind.alert());
    }
}
