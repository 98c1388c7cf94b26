package dev.tidings.operations.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.cursor.Cursor;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.cursor.Start;
import dev.tidings.operations.OwnService;
import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AuditSizeTest {

    private static final String ARCHIVE = """
        update {schema}.archive_state set since = now() - interval '1 day';
        insert into {schema}.archive_type values ('orders', '', 'placed', now())""";

    /** They are another publisher's. Long ids make a large index of few rows. */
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
        own.execute(ARCHIVE);
        addCursor();
        own.execute(HANDLED.formatted(1, 2 * Archive.PAGE));
        long few = pagesOfAnAudit();
        own.execute(HANDLED.formatted(2 * Archive.PAGE + 1, 16 * Archive.PAGE));

        assertThat(pagesOfAnAudit()).isBetween(4 * few, 10 * few);
    }

    private void addCursor() throws SQLException {
        var cursors = own.service().store().cursors();
        var store = cursors.read();
        var now = store.now();
        var archive = Archive.of(own.service()).orElseThrow().id();
        var heard = new Cursor.Heard(now, 0, Instant.EPOCH, false, 0, null);
        var state = new QueueCursors(
                new QueueCursors.Role("mails", null, ""),
                List.of(Start.pending("orders", "#").from(now, null)),
                List.of(new Cursor("orders", archive, List.of("urn:shop"), Map.of("#", now), heard)),
                new QueueCursors.Past(now, true, null, false, store.server(), Instant.EPOCH, null),
                QueueCursors.Consent.NONE);
        cursors.write(new CursorRecords.Stored(state, 1, Instant.EPOCH), 0, store.server());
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
