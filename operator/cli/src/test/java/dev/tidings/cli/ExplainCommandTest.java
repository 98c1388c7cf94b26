package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.internal.store.MessageHistory.Event;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class ExplainCommandTest {

    private final Instant began = Instant.now().truncatedTo(ChronoUnit.MILLIS).minus(Duration.ofMinutes(1));
    private final String order = UUID.randomUUID().toString();

    private Entry entry(int millis, String message, @Nullable String cause, Event event, String place, int attempt) {
        return new Entry(
                began.plusMillis(millis),
                order + message,
                order,
                cause == null ? null : order + cause,
                "order" + message,
                null,
                event,
                place,
                attempt,
                event == Event.RETRIED || event == Event.DEAD_LETTER
                        ? "handler-failed: the mail server is away"
                        : null);
    }

    private static void tell(Parts parts, String schema, Entry... entries) {
        StoreInspection.of(parts.dataSource(), schema).history().add(List.of(entries));
    }

    @Test
    void a_story_spans_services_from_cause_to_effect(Parts parts) throws SQLException {
        var orders = parts.freshSchema();
        var mails = parts.freshSchema();
        tell(
                parts,
                orders,
                entry(0, ".placed", null, Event.PUBLISHED, "order.events:order.placed", 0),
                entry(90, ".mailed", ".placed", Event.HANDLED, "order.order.mailed.queue", 1));
        tell(
                parts,
                mails,
                entry(20, ".placed", null, Event.RETRIED, "email.order.placed.queue", 1),
                entry(40, ".placed", null, Event.HANDLED, "email.order.placed.queue", 2),
                entry(60, ".mailed", ".placed", Event.PUBLISHED, "email.events:order.mailed", 0));

        var told = parts.atDatabase().run("explain", order + ".mailed");

        assertThat(told.exitCode()).isZero();
        assertThat(told.out()
                        .lines()
                        .map(line -> line.strip().replaceAll(" {2,}", "  "))
                        .filter(line -> !line.isEmpty()))
                .containsExactly(
                        "Began at " + began,
                        "order.placed  " + order + ".placed",
                        "+0.000 s  " + orders + "  published to order.events:order.placed",
                        "+0.020 s  " + mails
                                + "  attempt 1 failed in email.order.placed.queue: handler-failed: the mail server is away",
                        "+0.040 s  " + mails + "  handled by email.order.placed.queue at attempt 2",
                        "order.mailed  " + order + ".mailed",
                        "+0.060 s  " + mails + "  published to email.events:order.mailed",
                        "+0.090 s  " + orders + "  handled by order.order.mailed.queue");
    }

    @Test
    void a_replayed_dead_letter_is_shown_as_replayed(Parts parts) throws SQLException {
        tell(
                parts,
                parts.freshSchema(),
                entry(0, ".placed", null, Event.DEAD_LETTER, "email.queue", 3),
                entry(5_000, ".placed", null, Event.HANDLED, "email.queue", 4));

        assertThat(parts.atDatabase().run("explain", order).out())
                .containsSubsequence("dead letter of email.queue at attempt 3", "replayed, handled by email.queue");
    }

    @Test
    void a_waiting_message_shows_place_and_reason(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).retry("a", "user.created");

        assertThat(rows.run("explain", "a").out())
                .contains(
                        "user.created  of user-1  a",
                        "waits for its next attempt in mails.queue: handler-failed: no room");
    }

    @Test
    void an_unknown_id_gets_a_hint(Parts parts) {
        var told = parts.atDatabase().run("explain", order);

        assertThat(told.exitCode()).isEqualTo(3);
        assertThat(told.err()).contains("Nothing found for " + order, "tidings.store.history=true");
    }
}
