package dev.tidings.console.audit;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.audit.Audits;
import dev.tidings.operations.audit.Settlements;
import dev.tidings.operations.subscription.CursorChange;
import dev.tidings.operations.subscription.Repair;
import dev.tidings.operations.subscription.Seek;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.util.List;

/** The addresses of the page Audit. None shows the body of a message. */
public final class AuditRoutes {

    private static final String PAGE = "audit";
    private static final String REPAIR = "audit/repair";
    private static final String SEEK = "audit/seek";

    private static final String MESSAGE = """
        [{"source": "urn:orders", "id": "0197", "time": "2026-01-31T11:00:00Z", "type": "order.placed", "subject": "7"}]""";

    private static final String AUDIT = """
        {"running": false, "at": "2026-01-31T12:00:00Z", "proven": false, "verdict": "1 message is missing.", "doubts": [],
         "archives": [{"service": "orders", "since": "2026-01-24T12:00:00Z"}],
         "queues": [{"service": "mails", "queue": "mails.queue", "state": "restored", "completeUntil": "2026-01-31T11:00:00Z",
                     "missing": 1, "remarks": [], "lostByPublisher": 1, "differing": 1, "settled": 0,
                     "lostMessages": %s, "differingMessages": %s}],
         "outages": []}""".formatted(MESSAGE, MESSAGE);

    private static final String PLAN = """
        {"service": "mails", "queue": "mails.queue", "plan": ["mails.queue handles 1 message again."], "done": true}""";

    private final Audits audits;

    private AuditRoutes(Context context) {
        this.audits = context.part(Audits.class, () -> new Audits(context.services()).start());
    }

    public static void addTo(Routes routes, Context context) {
        var own = new AuditRoutes(context);
        own.addPages(routes);
        own.addApi(routes);
    }

    private void addPages(Routes routes) {
        routes.page(PAGE, Role.VIEWER, call -> call.page("audit/page.jte", page()));
        routes.page(REPAIR, Role.VIEWER, call -> call.page("audit/repair.jte", planOf(call, false)));
        routes.page(SEEK, Role.VIEWER, call -> call.page("audit/seek.jte", planOf(call, true)));
        routes.action(PAGE + "/again", Role.OPERATOR, call -> {
            audits.againEverywhere();
            return call.redirect(PAGE);
        });
        routes.action(
                PAGE + "/settle",
                Role.OPERATOR,
                call -> call.done(PAGE, "Settled " + Sentences.count(settle(call), "message") + "."));
        routes.action(
                REPAIR + "/start",
                Role.OPERATOR,
                call -> call.done(PAGE, change(call, false, true).getFirst()));
        routes.action(
                SEEK + "/start",
                Role.OPERATOR,
                call -> call.done(PAGE, change(call, true, true).getFirst()));
    }

    private void addApi(Routes routes) {
        routes.apiGet("archive/audit", Role.VIEWER, "Returns the last audit of sent messages.", call -> auditJson())
                .returns(AUDIT);
        routes.apiPost("archive/audit", Role.OPERATOR, "Begins an audit.", call -> {
                    audits.againEverywhere();
                    return auditJson();
                })
                .returns(AUDIT);
        routes.apiPost(
                        "archive/settle",
                        Role.OPERATOR,
                        "Settles the messages of the last audit that their publishers have lost.",
                        call -> Response.json(Json.object().put("settled", settle(call))))
                .requiredField("why", "string", "The reason, for the audit trail.")
                .refuses(409, "The last audit has found nothing to settle.")
                .returns("{\"settled\": 10}");
        routes.apiPost(
                        "archive/repair",
                        Role.OPERATOR,
                        "Lets a queue go on after a restore, or returns the plan for that.",
                        call -> changeJson(call, false))
                .requiredField("service", "string", "The name of the subscriber.")
                .requiredField("queue", "string", "The name of the queue.")
                .field("confirmed", "boolean", "Carry the plan out.")
                .why()
                .refuses(409, "There is no such queue, or it does not heal.")
                .returns(PLAN);
        routes.apiPost(
                        "archive/seek",
                        Role.OPERATOR,
                        "Moves the start of a queue, or returns the plan for that.",
                        call -> changeJson(call, true))
                .requiredField("service", "string", "The name of the subscriber.")
                .requiredField("queue", "string", "The name of the queue.")
                .requiredField("to", "string", "An age, a time, or now.")
                .field("again", "boolean", "Also run the handlers for the messages that they have handled since then.")
                .field("confirmed", "boolean", "Carry the plan out.")
                .why()
                .refuses(409, "There is no such queue, it does not heal, or a second run is not safe.")
                .returns(PLAN);
    }

    private long settle(Call call) throws SQLException {
        if (call.why().isEmpty()) throw Refusal.badRequest("Settling needs a reason.", "Say why, for the audit trail.");
        var report = audits.last();
        if (report == null || !report.hasUnsettled())
            throw Refusal.conflict("The last audit has found nothing to settle.", "Audit again.");
        try {
            return Settlements.settle(call.services().all(), report, call.user().name(), call.why());
        } finally {
            audits.againEverywhere();
        }
    }

    /** Asks in this order, so that a finished audit never shows with the result before it. */
    private AuditPage page() {
        audits.catchUp();
        boolean isRunning = audits.isRunning();
        var report = audits.last();
        return new AuditPage(report, isRunning || report == null);
    }

    private Response auditJson() {
        var page = page();
        var report = page.report();
        return Response.json(
                (report == null ? Json.object().put("proven", false) : report.json()).put("running", page.isRunning()));
    }

    private static PlanPage planOf(Call call, boolean isSeek) throws SQLException {
        var to = requireNonNullElse(call.optional("to"), "").strip();
        var plan = List.<String>of();
        var refusal = "";
        try {
            if (!isSeek || !to.isEmpty()) plan = changeOf(call, isSeek).plan();
        } catch (CursorChange.Refusal e) {
            refusal = String.valueOf(e.getMessage());
        }
        return new PlanPage(call.service().name(), call.text("queue"), to, call.flag("again"), plan, refusal);
    }

    private Response changeJson(Call call, boolean isSeek) throws SQLException {
        boolean isConfirmed = call.flag("confirmed");
        var json = Json.object().put("service", call.service().name()).put("queue", call.text("queue"));
        change(call, isSeek, isConfirmed).forEach(json.putArray("plan")::add);
        return Response.json(json.put("done", isConfirmed));
    }

    /** Returns the plan. */
    private List<String> change(Call call, boolean isSeek, boolean isConfirmed) throws SQLException {
        try {
            var change = changeOf(call, isSeek);
            var plan = change.plan();
            if (isConfirmed) {
                change.run(call.user().name(), call.why());
                audits.againEverywhere();
            }
            return plan;
        } catch (CursorChange.Refusal e) {
            throw Refusal.conflict(String.valueOf(e.getMessage()), "");
        }
    }

    private static CursorChange changeOf(Call call, boolean isSeek) {
        if (!isSeek) return new Repair(call.service(), call.text("queue"));
        try {
            var to = Seek.parse(call.text("to").strip(), call.view().now());
            return new Seek(call.service(), call.text("queue"), to, call.flag("again"));
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest("The value of to is wrong: " + e.getMessage() + ".", "Correct it.");
        }
    }
}
