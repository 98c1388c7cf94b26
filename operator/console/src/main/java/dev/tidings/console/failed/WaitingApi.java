package dev.tidings.console.failed;

import static dev.tidings.console.web.Role.OPERATOR;
import static dev.tidings.console.web.Role.VIEWER;

import dev.tidings.console.web.ApiEntry;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.failed.PageJson;
import java.sql.SQLException;

/** The API of retries, scheduled messages and the outbox. */
final class WaitingApi {

    private static final String KEYS = "The keys of given-up rows, at most 1000.";
    private static final String WHY = "The reason, for the audit trail.";

    private static final String OUTGOING = """
        "service": "users", "exchange": "user.events", "routingKey": "user.created", "source": "/users", "id": "0194f1c2",
        "type": "user.created", "subject": "ada", "dueAt": "2026-01-31T12:05:00Z\"""";

    private WaitingApi() {}

    static void addTo(Routes routes) {
        addRetries(routes);
        ApiLists.paged(routes.apiGet(
                        "scheduled", VIEWER, "Lists scheduled messages, the next one first.", WaitingApi::scheduled))
                .returns("{\"scheduled\": [{" + OUTGOING + """
                    , "correlationId": "0194f1c1"}], "count": 1, "next": "2026-01-31T12:05:00Z_7", "complete": true,
                      "outages": []}""");
        addOutbox(routes);
    }

    private static void addRetries(Routes routes) {
        var summary =
                "Lists messages that wait for a retry or behind others. If complete is false, only some were read.";
        Filters.described(Filters.NAMES, ApiLists.paged(routes.apiGet("retries", VIEWER, summary, WaitingApi::retries)))
                .returns("{\"retries\": [{" + DeadLettersApi.MESSAGE + """
                    , "state": "RETRY", "dueAt": "2026-01-31T12:06:00Z"}], "waiting": 1, "underWay": 0, "behind": 0,
                      "stuck": 0, "suspect": 0, "next": 17, "complete": true, "outages": []}""");
        choosing(routes.apiPost(
                        "retries/{service}/now",
                        OPERATOR,
                        "Makes retries due now.",
                        call -> count("due", WaitingCalls.retryNow(call))))
                .why()
                .returns("{\"due\": 1}");
        choosing(routes.apiPost(
                        "retries/{service}/cancel",
                        OPERATOR,
                        "Makes retries dead letters.",
                        call -> count("cancelled", WaitingCalls.cancel(call))))
                .requiredField("why", "string", WHY)
                .returns("{\"cancelled\": 1}");
    }

    private static void addOutbox(Routes routes) {
        Filters.described(
                        Filters.OF_OUTBOX,
                        ApiLists.paged(routes.apiGet(
                                "outbox",
                                VIEWER,
                                "Lists the outbox's rows that are given up or held.",
                                WaitingApi::outbox)))
                .returns("{\"rows\": [{" + OUTGOING + """
                    , "key": "12-4711", "reason": "no queue is bound", "attempts": 3, "createdAt": "2026-01-30T12:00:00Z",
                      "givenUpAt": "2026-01-31T12:00:00Z"}], "held": 0, "givenUp": 1, "next": "12-4711", "complete": true,
                      "outages": []}""");
        routes.apiPost(
                        "outbox/{service}/send",
                        OPERATOR,
                        "Lets the relay try given-up rows again.",
                        call -> count("due", WaitingCalls.send(call)))
                .requiredField("keys", "array", KEYS)
                .why()
                .returns("{\"due\": 1}");
        routes.apiPost(
                        "outbox/{service}/delete",
                        OPERATOR,
                        "Deletes given-up rows for good.",
                        call -> count("deleted", WaitingCalls.delete(call)))
                .requiredField("keys", "array", KEYS)
                .requiredField("why", "string", WHY)
                .returns("{\"deleted\": 1}");
    }

    private static ApiEntry choosing(ApiEntry entry) {
        entry.field("numbers", "array", "The numbers of the messages, at most 1000.")
                .field("all", "boolean", "true instead of numbers: all messages that the other fields select.");
        for (var name : Filters.NAMES) entry.field(name, "string", Filters.description(name));
        return entry.refuses(409, "Too many messages wait for one request.");
    }

    private static Response retries(Call call) {
        return ApiLists.joined(call, "retries", Lists.retries(call, ApiLists.limit(call)), PageJson::of);
    }

    private static Response scheduled(Call call) throws SQLException {
        return ApiLists.joined(call, "scheduled", Lists.scheduled(call, ApiLists.limit(call)), PageJson::of);
    }

    private static Response outbox(Call call) throws SQLException {
        return ApiLists.joined(call, "rows", Lists.outbox(call, ApiLists.limit(call)), PageJson::of);
    }

    private static Response count(String name, long count) {
        return Response.json(Json.object().put(name, count));
    }
}
