package dev.tidings;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecurringTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @EventType("report.due")
    record ReportDue(ZonedDateTime tick) {}

    private static Recurring report(String cron, ZoneId zone) {
        return Recurring.of("report", cron, zone, ReportDue.class, ReportDue::new);
    }

    private static List<String> ticks(String cron, ZoneId zone, String after, int count) {
        return Stream.iterate(OffsetDateTime.parse(after).toInstant(), report(cron, zone)::tickAfter)
                .skip(1)
                .limit(count)
                .map(tick -> tick.atZone(zone).toOffsetDateTime().toString())
                .toList();
    }

    @Test
    void a_tick_whose_time_the_clock_skips_comes_when_the_clock_jumps() {
        assertThat(ticks("0 30 2 * * *", BERLIN, "2026-03-28T00:00Z", 3))
                .containsExactly("2026-03-28T02:30+01:00", "2026-03-29T03:00+02:00", "2026-03-30T02:30+02:00");
    }

    @Test
    void several_skipped_ticks_become_one() {
        assertThat(ticks("0 0,30 2,3 * * *", BERLIN, "2026-03-29T00:00Z", 3))
                .containsExactly("2026-03-29T03:00+02:00", "2026-03-29T03:30+02:00", "2026-03-30T02:00+02:00");
    }

    @Test
    void a_tick_whose_time_the_clock_shows_twice_comes_the_first_time() {
        assertThat(ticks("0 30 2 * * *", BERLIN, "2026-10-24T12:00Z", 2))
                .containsExactly("2026-10-25T02:30+02:00", "2026-10-26T02:30+01:00");
        assertThat(ticks("0 30 2 * * *", BERLIN, "2026-10-25T02:10+01:00", 1))
                .containsExactly("2026-10-26T02:30+01:00");
    }

    @Test
    void an_expression_for_all_hours_keeps_its_rhythm() {
        assertThat(ticks("0 30 * * * *", BERLIN, "2026-03-29T00:00Z", 2))
                .containsExactly("2026-03-29T01:30+01:00", "2026-03-29T03:30+02:00");
        assertThat(ticks("0 30 * * * *", BERLIN, "2026-10-25T00:00Z", 3))
                .containsExactly("2026-10-25T02:30+02:00", "2026-10-25T02:30+01:00", "2026-10-25T03:30+01:00");
    }

    /** The zones change at midnight, by half an hour, by two hours, and twice for Ramadan. */
    @ParameterizedTest
    @CsvSource({
        "Europe/Berlin",
        "America/Santiago",
        "America/Havana",
        "Australia/Lord_Howe",
        "Antarctica/Troll",
        "Africa/Casablanca"
    })
    void a_daily_expression_has_one_tick_on_each_day_of_a_year(ZoneId zone) {
        var first = LocalDate.of(2024, 1, 1);
        var days = first.datesUntil(first.plusYears(1)).toList();
        for (var time : List.of("0 0 0", "0 15 1", "0 0 2", "59 29 2", "0 0 3", "0 30 23")) {
            var daily = report(time + " * * *", zone);
            var before = first.atStartOfDay(zone).toInstant().minus(Duration.ofNanos(1));

            assertThat(Stream.iterate(daily.tickAfter(before), daily::tickAfter)
                            .limit(days.size())
                            .map(tick -> LocalDate.ofInstant(tick, zone)))
                    .as(time)
                    .isEqualTo(days);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        */20 * * * * *       | 2026-01-01T00:00:20Z
        0 5/15 9-17 * * sat  | 2026-01-03T09:05Z
        0 0 0 13 * FRI       | 2026-02-13T00:00Z
        0 0 0 L FEB ?        | 2026-02-28T00:00Z
        0 0 0 L-2 * *        | 2026-01-29T00:00Z
        0 0 0 ? * FRIL       | 2026-01-30T00:00Z
        0 0 0 ? * MON#2      | 2026-01-12T00:00Z
        0 0 0 29 2 MON       | 2044-02-29T00:00Z
        @weekly              | 2026-01-04T00:00Z
        """)
    void an_expression_has_its_first_tick_of_2026(String cron, String first) {
        assertThat(ticks(cron, BERLIN, "2026-01-01T00:00+01:00", 1).getFirst()).startsWith(first.replace("Z", "+"));
        assertThat(ticks(cron, UTC, "2026-01-01T00:00Z", 1)).containsExactly(first);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        0 3 * * *               | Put 0 for the second in front
        ""                      | it needs six fields
        0 0 3 * * * 2026        | it needs six fields
        0 0 0 30 2 *            | it has no tick
        0 0 0 1 * MON#2         | it has no tick
        0 0 24 * * *            | the hour is 0 to 23, not '24'
        0 0 0 * 0 *             | the month is 1 to 12 or JAN to DEC, not '0'
        0 0 0 15W * *           | the day of the month is 1 to 31, not '15W'
        0 0 0 * * MON#6         | not 'MON#6'
        0 1,,2 * * * *          | not ''
        0 99999999999 * * * *   | not '99999999999'
        0 */90 * * * *          | a step of the minute is 1 to 60, not 90
        0 */0 * * * *           | a step of the minute is 1 to 60, not 0
        0 0 22-2 * * *          | the range 22-2 runs backwards
        """)
    void a_wrong_expression_is_refused_with_its_fault(String cron, String fault) {
        assertThatThrownBy(() -> report(cron, UTC))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("Recurring message report has the cron expression '" + cron + "': ")
                .hasMessageContaining(fault);
    }

    @Test
    void a_name_with_other_characters_is_refused() {
        assertThatThrownBy(() -> Recurring.of("a\nb", "@daily", UTC, ReportDue.class, ReportDue::new))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("letters, digits")
                .hasMessageNotContaining("\n");
    }

    @Test
    void the_function_gets_the_tick_in_its_zone() {
        assertThat(report("@daily", BERLIN).dataAt(Instant.parse("2026-01-01T23:00:00Z")))
                .isEqualTo(new ReportDue(LocalDate.of(2026, 1, 2).atStartOfDay(BERLIN)));
    }
}
