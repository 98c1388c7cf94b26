package dev.tidings.operations.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.operations.OwnService;
import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AuditSizeTest {

    private static final String QUEUE = """
        insert into {schema}.archive_state
        select true, '7 days', '{}', '{urn:shop}', week, week from multirange(tstzrange(now() - interval '7 days', null)) week;
        insert into {schema}.service_queue values ('urn:mails', 'mails', null, true)""";

    /** The archive knows none of them. Long ids make a large index of few rows. */
    private static final String HANDLED = """
        insert into {schema}.inbox
        select 'mails', 'urn:other', lpad(n::text, 200, '0'), now(), now() from generate_series(%d, %d) n""";

    private static final String PAGES = """
        select sum(pg_stat_get_xact_blocks_fetched(oid))::bigint
          from pg_class where relnamespace = '{schema}'::regnamespace and relname like 'inbox%'""";

    @RegisterExtension
    final OwnService own = new OwnService();

    @Test
    void the_pages_that_an_audit_reads_grow_no_faster_than_the_inbox() throws SQLException {
        own.execute(QUEUE);
        own.execute(HANDLED.formatted(1, 2 * Archive.PAGE));
        long few = pagesOfAnAudit();
        own.execute(HANDLED.formatted(2 * Archive.PAGE + 1, 16 * Archive.PAGE));

        assertThat(pagesOfAnAudit()).isBetween(4 * few, 10 * few);
    }

    private long pagesOfAnAudit() throws SQLException {
        return own.service().inTransaction(bound -> {
            long before = pages(bound);
            Audit.of(new Answers<>(List.of(new Answers.Answer<>(bound, bound)), List.of()), List.of(), null);
            return pages(bound) - before;
        });
    }

    private static long pages(Service bound) throws SQLException {
        return bound.query(PAGES, row -> row.getLong(1)).getFirst();
    }
}
