package dev.tidings.console.failed;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.console.web.AgeFilter;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Response;
import dev.tidings.operations.failed.HeldOutbox;
import dev.tidings.operations.failed.Letters;
import dev.tidings.operations.failed.OutboxKey;
import dev.tidings.operations.failed.ScheduledMessages;
import dev.tidings.operations.failed.WaitingMessages;
import dev.tidings.operations.services.Answers;
import java.sql.SQLException;

/** The lists beside that of the dead letters. Pages and API ask the same questions. */
final class Lists {

    private static final int OF_ONE_SERVICE = 50;
    private static final int OF_EACH_SERVICE = 10;

    private Lists() {}

    /** Returns the number of rows that a page shows of a service. */
    static int rows(Call call) {
        return call.optional("service") != null
                        || call.services().all().answers().size() < 2
                ? OF_ONE_SERVICE
                : OF_EACH_SERVICE;
    }

    static Response discarded(Call call) {
        var filter = Filters.ofLetters(call);
        var page = Letters.Page.before(Filters.number(call, "before"), rows(call));
        return call.page("failed/discarded.jte", call.ask(service -> Letters.discarded(service, filter, page)));
    }

    static Response retries(Call call) {
        return call.page("failed/retries.jte", retries(call, rows(call)));
    }

    static Answers<WaitingMessages> retries(Call call, int limit) {
        var filter = Filters.of(call);
        long after = requireNonNullElse(Filters.number(call, "after"), 0L);
        return call.ask(service -> WaitingMessages.of(service, filter, after, limit));
    }

    static Response scheduled(Call call) throws SQLException {
        return call.page("failed/scheduled.jte", scheduled(call, rows(call)));
    }

    static Answers<ScheduledMessages> scheduled(Call call, int limit) throws SQLException {
        var text = Filters.position(call, "after");
        var after = text == null ? null : Filters.checked(() -> ScheduledMessages.Position.parse(text));
        return call.ask(service -> ScheduledMessages.of(service, after, limit));
    }

    static Response outbox(Call call) throws SQLException {
        return call.page("failed/outbox.jte", outbox(call, rows(call)));
    }

    static Answers<HeldOutbox> outbox(Call call, int limit) throws SQLException {
        var text = Filters.position(call, "after");
        var after = text == null ? null : Filters.checked(() -> OutboxKey.parse(text));
        var filter = new HeldOutbox.Filter(
                call.optional("type"),
                call.optional("reason"),
                call.choice("state", HeldOutbox.State.class),
                AgeFilter.of(call).olderThan(),
                AgeFilter.of(call).youngerThan());
        return call.ask(service -> HeldOutbox.of(service, filter, after, limit));
    }
}
