package dev.tidings.operations.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.operations.OwnService;
import dev.tidings.operations.services.Answers;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AuditTimesTest {

    private static final String QUEUE = """
        insert into {schema}.archive_state
        select true, '7 days', '{}', '{urn:shop}', week, week from multirange(tstzrange(now() - interval '7 days', null)) week;
        insert into {schema}.service_queue values ('urn:mails', 'mails', null, true);
        insert into {schema}.service_binding (source, queue, type, exchange, routing_key, recorded_at, expected)
        select 'urn:mails', 'mails', 'placed', 'orders', 'placed', '-infinity', archived from {schema}.archive_state;
        insert into {schema}.archive_queue values ('mails', 'INBOX', 'NONE', false, now())""";

    private static final String TWO_MESSAGES = """
        insert into {schema}.archive
        select sent, 0, n, sent, true, null, false, 'orders', 'placed', gen_random_uuid(), 'urn:shop', 'placed', ?::timestamptz, '', ''
          from generate_series(1, 2) n, (select now() - interval '1 hour') t (sent)""";

    @RegisterExtension
    final OwnService own = new OwnService();

    @Test
    void a_message_of_any_year_is_found_or_named_with_its_exact_time() throws SQLException {
        var times = Stream.of(
                        "0000-01-01T00:00:00.000001Z",
                        "1969-12-31T23:59:59.999999Z",
                        "2026-05-06T07:08:09.123457Z",
                        "9999-12-31T23:59:59.999999Z")
                .map(Instant::parse)
                .toList();
        own.execute(QUEUE);
        for (var time : times) own.service().update(TWO_MESSAGES, SqlArrays.time(time));
        own.execute(
                "insert into {schema}.inbox select 'mails', source, message_id, time from {schema}.archive where id = 1");

        var services = new Answers<>(List.of(new Answers.Answer<>(own.service(), own.service())), List.of());
        var queue = Audit.of(services, List.of(), null).queues().getFirst();

        assertThat(queue.of(Fate.Column.HANDLED)).isEqualTo(times.size());
        assertThat(queue.missing()).extracting(QueueCount.Named::time).isEqualTo(times);
    }
}
