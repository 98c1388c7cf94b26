package dev.tidings.operations.activity;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.operations.Action;
import dev.tidings.operations.OwnService;
import dev.tidings.operations.Service;
import dev.tidings.operations.activity.AuditTrail.Filter;
import dev.tidings.operations.activity.AuditTrail.Place;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AuditTrailTest {

    @RegisterExtension
    final OwnService own = new OwnService();

    @Test
    void pages_over_several_services_show_each_row_once_even_at_equal_times() throws SQLException {
        own.execute("insert into {schema}.operator_audit (at, who, what, about, why, count)"
                + " select '2026-01-01Z'::timestamptz + i / 2 * interval '1 s', 'ada', 'saga skip', '', '', i"
                + " from generate_series(0, 3) i");
        var services = List.of(
                own.service(),
                new Service("a~b", own.dataSource(), own.service().store().schema()));

        var seen = new ArrayList<String>();
        Place after = null;
        do {
            var page = read(services, Filter.ALL, after, 3);
            page.entries().forEach(entry -> seen.add(entry.place().service() + entry.count()));
            after = page.next() == null ? null : Place.of(page.next().cursor());
        } while (after != null);

        assertThat(seen).containsExactly("mails3", "mails2", "a~b3", "a~b2", "mails1", "mails0", "a~b1", "a~b0");
    }

    @Test
    void a_search_stops_at_its_limit_and_the_next_page_goes_on_from_there() throws SQLException {
        own.service().act(new Action("grace", "saga skip", "saga Order\0 100%", ""), bound -> 1);
        own.execute(
                "insert into {schema}.operator_audit (who, what, about, why, count) select 'ada', 'saga skip', 'order', '', 1"
                        + " from generate_series(1, " + AuditTrail.SEARCHED + ")");
        var services = List.of(own.service());
        var byText = new Filter(null, "saga skip", "order\0 100%", null);

        var first = read(services, byText, null, 50);
        var second = read(services, byText, requireNonNull(first.next()), 50);

        assertThat(first.entries()).isEmpty();
        assertThat(first.isCutShort()).isTrue();
        assertThat(second.entries()).hasSize(1);
        assertThat(second.next()).isNull();
        assertThat(read(services, new Filter("grace", "saga skip", null, null), null, 50)
                        .entries())
                .isEqualTo(second.entries());
    }

    @Test
    void a_made_up_position_is_refused() {
        for (var cursor : List.of("", "x~1~a", "2026-01-01T00:00:00Z", "+999999-01-01T00:00:00Z~1~a"))
            assertThatThrownBy(() -> Place.of(cursor)).hasMessageContaining("first page");
    }

    private static AuditTrail.Page read(List<Service> services, Filter filter, @Nullable Place after, int limit)
            throws SQLException {
        var rows = new ArrayList<List<AuditTrail.Row>>();
        for (var service : services) rows.add(AuditTrail.rows(service, filter, after, limit));
        return AuditTrail.merge(rows, limit);
    }
}
