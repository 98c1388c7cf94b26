package dev.tidings.console.failed;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.failed.OutboxActions;
import dev.tidings.operations.failed.OutboxKey;
import dev.tidings.operations.failed.RetryActions;
import dev.tidings.operations.failed.WaitingMessages;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The actions on retries and on the outbox that forms and API share. */
final class WaitingCalls {

    private static final int MOST_CHOSEN = 1_000;

    private WaitingCalls() {}

    static long retryNow(Call call) throws SQLException {
        return retries(call).retryNow(chosen(call), Filters.why(call));
    }

    static long cancel(Call call) throws SQLException {
        return Filters.checked(() -> retries(call).cancel(chosen(call), Filters.why(call)));
    }

    static long send(Call call) throws SQLException {
        return Filters.checked(() -> outbox(call).sendAgain(keys(call), Filters.why(call)));
    }

    static long delete(Call call) throws SQLException {
        return Filters.checked(() -> outbox(call).delete(keys(call), Filters.why(call)));
    }

    static Response retryNowByForm(Call call) throws SQLException {
        return atRetries(call, retryNow(call), "Due now: ");
    }

    static Response cancelByForm(Call call) throws SQLException {
        return atRetries(call, cancel(call), "Dead letters now: ");
    }

    static Response sendByForm(Call call) throws SQLException {
        return atOutbox(call, send(call), "The relay tries again: ");
    }

    static Response deleteByForm(Call call) throws SQLException {
        return atOutbox(call, delete(call), "Deleted: ");
    }

    private static Response atRetries(Call call, long count, String result) {
        if (count == 0)
            throw Refusal.conflict("No chosen message waits for its next attempt any more.", "Load the list again.");
        return call.done(
                Filters.link("failed/retries", call.text("service"), Filters.given(call, Filters.NAMES)),
                result + Formats.plural(count, "message") + ".");
    }

    private static Response atOutbox(Call call, long count, String result) {
        if (count == 0) throw Refusal.conflict("No chosen row is given up any more.", "Load the list again.");
        return call.done(
                Filters.link("failed/outbox", call.text("service"), Filters.given(call, Filters.OF_OUTBOX)),
                result + Formats.plural(count, "message") + ".");
    }

    private static RetryActions retries(Call call) {
        return new RetryActions(call.service(), call.user().name());
    }

    private static OutboxActions outbox(Call call) {
        return new OutboxActions(call.service(), call.user().name());
    }

    /** An empty selection never means all. A request changes no more messages than a page can count. */
    private static UnhandledFilter chosen(Call call) throws SQLException {
        var filter = Filters.of(call);
        if (!call.all("numbers").isEmpty())
            return filter.ids(numbers(call))
                    .olderThan(null)
                    .youngerThan(null); // a chosen row ages while its page is open
        if (!call.flag("all"))
            throw Refusal.badRequest(
                    "No message is chosen.", "Give their numbers, or all=true for all that the filter selects.");
        if (!WaitingMessages.of(call.service(), filter, 0, 1).isComplete())
            throw Refusal.conflict(
                    "Too many messages wait for one request.",
                    "Choose a queue, or use the command line: tidings retries now, or tidings retries cancel.");
        return filter;
    }

    private static Set<Long> numbers(Call call) {
        var numbers = new HashSet<Long>();
        try {
            for (var number : bounded(call, "numbers")) numbers.add(Long.valueOf(number));
        } catch (NumberFormatException e) {
            throw Refusal.badRequest("Each value of numbers must be a whole number.", "Correct it.");
        }
        return numbers;
    }

    private static List<OutboxKey> keys(Call call) {
        return bounded(call, "keys").stream().map(OutboxKey::parse).toList();
    }

    private static List<String> bounded(Call call, String name) {
        var values = call.all(name);
        if (values.isEmpty() || values.size() > MOST_CHOSEN)
            throw Refusal.badRequest("The request needs 1 to " + MOST_CHOSEN + " " + name + ".", "Correct it.");
        return values;
    }
}
