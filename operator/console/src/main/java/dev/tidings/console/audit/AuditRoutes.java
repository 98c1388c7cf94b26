package dev.tidings.console.audit;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.audit.Audits;
import dev.tidings.operations.audit.RepairRefusal;
import dev.tidings.operations.audit.Repairs;
import dev.tidings.operations.audit.Replicas;
import dev.tidings.operations.audit.Settlements;
import dev.tidings.operations.audit.Since;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The addresses of the page Audit. None shows the body of a message. */
public final class AuditRoutes {

    private static final String PAGE = "audit";
    private static final String REPAIR = "audit/repair";

    private static final String MESSAGE = """
        [{"source": "urn:orders", "id": "0197", "time": "2026-01-31T11:00:00Z", "type": "order.placed", "subject": "7"}]""";

    private static final String AUDIT = """
        {"running": false, "at": "2026-01-31T12:00:00Z", "proven": false, "verdict": "1 message is missing.",
         "holdsUntil": "2026-01-31T11:59:58Z", "messages": 97, "doubts": [],
         "withoutQueue": [{"service": "orders", "type": "order.viewed", "why": "nobody", "messages": 4}],
         "archives": [{"service": "orders", "since": "2026-01-24T12:00:00Z"}],
         "queues": [{"service": "mails", "queue": "mails.queue", "handled": 90, "parked": 0, "discarded": 0, "underWay": 2,
                     "missing": 1, "unknown": 0, "lostByPublisher": 1, "beforeBinding": 0, "doubts": [],
                     "differing": 1, "settled": 0, "missingMessages": %s, "lostMessages": %s, "differingMessages": %s}],
         "outages": []}""".formatted(MESSAGE, MESSAGE, MESSAGE);

    private static final String STATUS = """
        {"service": "mails", "queue": "mails.queue", "messages": 1, "plan": ["1 message: missing."], "state": "done",
         "stored": 1, "why": ""}""";

    private final Audits audits;
    private final Replicas replicas;

    private AuditRoutes(Context context) {
        var repeated = context.part(Audits.class, () -> new Audits(context.services()).start());
        this.audits = repeated;
        this.replicas = context.part(Replicas.class, () -> new Replicas(context.services(), repeated).start());
    }

    public static void addTo(Routes routes, Context context) {
        var own = new AuditRoutes(context);
        own.addPages(routes);
        own.addApi(routes);
    }

    private void addPages(Routes routes) {
        routes.page(PAGE, Role.VIEWER, call -> call.page("audit/page.jte", page()));
        routes.page(REPAIR, Role.VIEWER, call -> call.page("audit/repair.jte", page()));
        routes.action(PAGE + "/again", Role.OPERATOR, call -> after(replicas::auditAgain, () -> call.redirect(PAGE)));
        routes.action(
                PAGE + "/settle",
                Role.OPERATOR,
                call -> call.done(PAGE, "Settled " + Sentences.count(settle(call), "message") + "."));
        routes.action(
                REPAIR + "/plan", Role.OPERATOR, call -> after(() -> begin(call, false), () -> call.redirect(REPAIR)));
        routes.action(
                REPAIR + "/start", Role.OPERATOR, call -> after(() -> begin(call, true), () -> call.redirect(REPAIR)));
        routes.action(REPAIR + "/stop", Role.OPERATOR, call -> after(replicas::stop, () -> call.redirect(REPAIR)));
    }

    private void addApi(Routes routes) {
        routes.apiGet("archive/audit", Role.VIEWER, "Returns the last audit of sent messages.", call -> auditJson())
                .returns(AUDIT);
        routes.apiPost(
                        "archive/audit",
                        Role.OPERATOR,
                        "Begins an audit.",
                        call -> after(replicas::auditAgain, this::auditJson))
                .returns(AUDIT);
        routes.apiPost(
                        "archive/settle",
                        Role.OPERATOR,
                        "Settles the messages of the last audit that their publishers have lost.",
                        call -> Response.json(Json.object().put("settled", settle(call))))
                .requiredField("why", "string", "The reason, for the audit trail.")
                .refuses(409, "The last audit has found nothing to settle.")
                .returns("{\"settled\": 10}");
        routes.apiGet(
                        "archive/repair",
                        Role.VIEWER,
                        "Returns the last repair of this console or of its replicas.",
                        call -> repairJson())
                .returns(STATUS);
        routes.apiPost(
                        "archive/repair",
                        Role.OPERATOR,
                        "Plans the repair of a queue, or carries it out.",
                        call -> after(() -> begin(call, call.flag("confirmed")), this::repairJson))
                .requiredField("service", "string", "The name of the subscriber.")
                .requiredField("queue", "string", "The name of the queue.")
                .field("since", "string", "An age or a time. Includes events from before the queue was bound.")
                .field("confirmed", "boolean", "Carry the plan out.")
                .why()
                .refuses(409, "Another repair runs.")
                .returns(STATUS);
        routes.apiPost(
                        "archive/repair/stop",
                        Role.OPERATOR,
                        "Stops the repair.",
                        call -> after(replicas::stop, this::repairJson))
                .returns(STATUS);
    }

    private long settle(Call call) throws SQLException {
        if (call.why().isEmpty()) throw Refusal.badRequest("Settling needs a reason.", "Say why, for the audit trail.");
        var report = audits.last();
        if (report == null || !report.hasUnsettled())
            throw Refusal.conflict("The last audit has found nothing to settle.", "Audit again.");
        try {
            return Settlements.settle(call.services().all(), report, call.user().name(), call.why());
        } catch (RepairRefusal e) {
            throw Refusal.conflict(String.valueOf(e.getMessage()), "");
        } finally {
            replicas.auditAgain();
        }
    }

    private interface Action {
        void run() throws SQLException;
    }

    private static Response after(Action action, Supplier<Response> answer) throws SQLException {
        action.run();
        return answer.get();
    }

    /** Asks in this order, so that a finished audit never shows with the result before it. */
    private AuditPage page() {
        var repair = replicas.catchUp();
        boolean isRunning = audits.isRunning();
        var report = audits.last();
        return new AuditPage(report, isRunning || report == null, repair);
    }

    private Response auditJson() {
        var page = page();
        var report = page.report();
        return Response.json(
                (report == null ? Json.object().put("proven", false) : report.json()).put("running", page.isRunning()));
    }

    private Response repairJson() {
        var status = replicas.catchUp();
        return Response.json(status == null ? Json.object().put("state", "none") : status.json());
    }

    private void begin(Call call, boolean isConfirmed) {
        var request = new Repairs.Request(call.service().name(), call.text("queue"), since(call));
        try {
            if (isConfirmed) replicas.repair(request, call.user().name(), call.why());
            else replicas.plan(request);
        } catch (RepairRefusal e) {
            throw Refusal.conflict(String.valueOf(e.getMessage()), "");
        }
    }

    private static @Nullable Instant since(Call call) {
        var text = call.optional("since");
        try {
            return text == null ? null : Since.parse(text.strip(), call.view().now());
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest("The value of since is wrong: " + e.getMessage() + ".", "Correct it.");
        }
    }
}
