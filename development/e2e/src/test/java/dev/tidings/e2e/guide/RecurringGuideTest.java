package dev.tidings.e2e.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Recurring;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;

/** The code of {@code docs/guide/recurring.md}. */
class RecurringGuideTest {

    private static final String SOURCE = "urn:test:reports";

    @Test
    void the_nightly_report_is_due_at_three_in_berlin() {
        var now = new AtomicReference<>(Instant.parse("2036-07-01T00:59:59.900Z"));
        var store = InMemoryStore.create(now::get);
        var builder = Tidings.builder()
                .source(SOURCE)
                .broker(InMemoryBroker.create().connect())
                .format(CloudEventsJson.format())
                .store(store);

        // snippet: recurring
        @EventType("report.due")
        record ReportDue(LocalDate day) {}

        builder.recurring(Recurring.of(
                "nightly-report",
                "0 0 3 * * *",
                ZoneId.of("Europe/Berlin"),
                ReportDue.class,
                tick -> new ReportDue(tick.toLocalDate())));
        // end

        var days = new CopyOnWriteArrayList<LocalDate>();
        builder.subscribe(Subscription.of("reports")
                .atLeastOnce()
                .on(ReportDue.class, (message, tx) -> days.add(message.data().day())));
        try (var tidings = builder.build()) {
            tidings.start();
            await().until(() -> store.parts()
                            .recurrences()
                            .read(URI.create(SOURCE), "nightly-report")
                            .position()
                    != null);

            now.set(Instant.parse("2036-07-01T01:00:00Z"));

            await().until(() -> days.contains(LocalDate.of(2036, 7, 1)));
        }
    }

    @EventType("cleanup.due")
    record CleanupDue(Instant before) {}

    // snippet: recurring-bean
    @Bean
    Recurring cleanup(@Value("${cleanup.cron}") String cron) {
        return Recurring.of(
                "cleanup",
                cron,
                ZoneId.of("UTC"),
                CleanupDue.class,
                tick -> new CleanupDue(tick.minusDays(30).toInstant()));
    }
    // end

    @Test
    void a_test_can_ask_for_the_next_tick_and_its_data() {
        var cleanup = cleanup("@daily");

        var tick = cleanup.tickAfter(Instant.parse("2026-01-30T12:00:00Z"));

        assertThat(cleanup.dataAt(tick)).isEqualTo(new CleanupDue(Instant.parse("2026-01-01T00:00:00Z")));
    }
}
