package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class TrendsCommandTest {

    @Test
    void trends_shows_the_counts_of_each_queue_and_the_instances(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        assertThat(rows.run("trends").out()).contains("It is unknown", "No instance is running.");
        parts.execute("""
            select %s.service_report(
                '{"name": "urn:mails/7", "source": "urn:mails", "application_version": "2.4.0",
                  "queues": ["mails.queue"], "report": 1, "is_stopped": false}',
                '[{"ago_ms": 0, "queues": {"mails.queue": {"handled": 1200, "failed": 3, "parked": 1}}}]')""".formatted(rows.schema()));

        assertThat(rows.run("trends").out())
                .containsSubsequence(
                        "Messages failed in the last hour.", "mails.queue", "1,200  ", "urn:mails/7", "2.4.0");
        assertThat(rows.run("trends", "--period", "week", "--queue", "mails.queue", "--json")
                        .out())
                .contains("last week", "buckets", "1200");
        assertThat(rows.run("trends", "--queue", "males.queue").exitCode()).isEqualTo(3);
    }
}
