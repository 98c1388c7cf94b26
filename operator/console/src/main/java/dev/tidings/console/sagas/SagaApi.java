package dev.tidings.console.sagas;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.console.failed.ApiLists;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.saga.SagaCounts;
import dev.tidings.operations.saga.SagaGroup;
import dev.tidings.operations.saga.SagaJson;
import dev.tidings.operations.saga.SagaList;
import dev.tidings.operations.saga.SagaReport.Contents;
import dev.tidings.operations.saga.SagaRequests;
import dev.tidings.saga.SagaRequest;

/** Sagas in the JSON API. */
final class SagaApi {

    private static final String SAGA = """
        "id": "0194f1c2-7c1e-7a55-b1d0-3f6e5a0c9d11", "name": "order", "version": 1, "key": "4711", "status": "STUCK",
        "reason": "payment: no answer to 3 attempts", "correlationId": "c-1", "begun": "2026-01-31T12:00:00Z",
        "changed": "2026-01-31T12:05:00Z", "due": "2026-01-31T12:06:00Z",
        "failing": {"times": 3, "last": "2026-01-31T12:05:00Z", "reason": "the local step threw"},
        "pendingRequest": {"request": "resume", "reason": "The bank is back."},
        "steps": [{"name": "payment", "phase": "RUNNING", "commands": 3}],
        "waits": [{"step": "review", "types": ["review.approved"], "key": "4711", "since": "2026-01-31T12:00:00Z",
                   "until": "2026-02-02T12:00:00Z"}]""";

    private SagaApi() {}

    static void addTo(Routes routes) {
        routes.apiGet(
                        "sagas",
                        Role.VIEWER,
                        "Lists up to 50 sagas of each service, without their states.",
                        SagaApi::list)
                .query("service", "Only this service.")
                .query("name", "Only sagas with this name.")
                .query("youngerThan", "Only with a last change newer than this age, such as 15m.")
                .query("olderThan", "Only with a last change older than this age.")
                .query(
                        "status",
                        "stuck, failing, active, running or compensating: the oldest first. completed, compensated,"
                                + " cancelled or all (the default): the newest first.")
                .query(
                        "after",
                        "The value of next, or of nextByService, in the previous page. A short or empty page may still have one. Needs service.")
                .returns("""
                    {"sagas": [{"service": "orders", %s}],
                     "next": "0194f1c2-7c1e-7a55-b1d0-3f6e5a0c9d11", "outages": []}""".formatted(SAGA));
        routes.apiGet(
                        "sagas/counts",
                        Role.VIEWER,
                        "Counts sagas by name and status, up to 10,000. Ended sagas count among the newest 10,000.",
                        call -> ApiLists.joined(call, "counts", call.ask(SagaCounts::of), SagaJson::counts))
                .query("service", "Only this service.")
                .returns("""
                    {"counts": [{"service": "orders", "name": "order", "stuck": 1, "failing": 0, "running": 12,
                                 "compensating": 0, "activeAreComplete": true, "completed": 940, "compensated": 7,
                                 "cancelled": 0, "endedAreComplete": true, "oldestBegun": "2026-01-31T12:00:00Z"}],
                     "outages": []}""");
        routes.apiGet(
                        "sagas/{service}/{id}",
                        Role.VIEWER,
                        "Shows one saga with the last 200 entries of its log. Only readers get state and changed.",
                        call -> Response.json(SagaJson.report(SagaRoutes.report(call, Contents.WHOLE))))
                .returns("""
                    {%s, "state": {},
                     "log": [{"at": "2026-01-31T12:05:00Z", "cause": "payment.taken", "causeId": "m-1", "from": "RUNNING",
                              "to": "STUCK", "steps": "payment: RUNNING", "changed": {}}],
                     "logIsComplete": true, "stamp": "4-stuck", "allowedRequests": ["resume", "skip"]}""".formatted(SAGA));
        for (var request : SagaRequest.values())
            routes.apiPost(
                            "sagas/{service}/{id}/" + SagaRequests.verb(request),
                            Role.OPERATOR,
                            summary(request),
                            call -> {
                                SagaRoutes.ask(call, request, call.optional("stamp"));
                                return Response.json(SagaJson.asked(true));
                            })
                    .requiredField("why", "string", "The reason, for the audit trail and the saga's log.")
                    .field("stamp", "string", "The stamp of the saga as you saw it. Without it, any version will do.")
                    .refuses(409, "The saga has another stamp, or its status does not allow the request.")
                    .returns("{\"asked\": true}");
    }

    private static Response list(Call call) {
        var query = SagaRoutes.query(call, requireNonNullElse(call.choice("status", SagaGroup.class), SagaGroup.ALL));
        return ApiLists.joined(call, "sagas", call.ask(service -> SagaList.of(service, query)), SagaJson::page);
    }

    private static String summary(SagaRequest request) {
        return switch (request) {
            case RESUME -> "Asks a stuck saga to try its step again.";
            case SKIP -> "Asks a stuck saga to continue as if its step had succeeded.";
            case RETRY -> "Asks a saga to send its pending commands again now. It does not shorten a wait.";
            case CANCEL -> "Asks a running saga to undo its steps. It has no effect after an irreversible step.";
        };
    }
}
