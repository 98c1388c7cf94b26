package dev.tidings.console.sagas;

import dev.tidings.console.web.AgeFilter;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.saga.ResumableSagas;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** The addresses that resume several stuck sagas. */
final class ResumeRoutes {

    private ResumeRoutes() {}

    static void addTo(Routes routes) {
        routes.page(
                "sagas/resume",
                Role.OPERATOR,
                call -> call.page(
                        "sagas/resume.jte", new ResumePage(call.service().name(), selection(call, "id"))));
        routes.action("sagas/resume", Role.OPERATOR, ResumeRoutes::byForm);
        routes.apiPost(
                        "sagas/resume",
                        Role.OPERATOR,
                        "Asks up to 1,000 stuck sagas to try their steps again. It leaves pending requests alone.",
                        ResumeRoutes::byApi)
                .requiredField("service", "string", "The service of the sagas.")
                .requiredField("why", "string", "The reason, for the audit trail and the sagas' logs.")
                .field("ids", "array", "The ids of the sagas. Give either ids or all.")
                .field("all", "boolean", "true selects all stuck sagas that the other fields allow.")
                .field("name", "string", "Only sagas with this name.")
                .field("youngerThan", "string", "Only with a last change newer than this age, such as 15m.")
                .field("olderThan", "string", "Only with a last change older than this age.")
                .field("dryRun", "boolean", "true only counts the sagas.")
                .returns("{\"selected\": 12, \"requested\": 12, \"hasMore\": false}");
    }

    private static Response byForm(Call call) throws SQLException {
        // One field holds all ids, because a servlet container limits the number of fields.
        var ids = ids(List.of(call.text("ids").split(",", -1)));
        long asked = ResumableSagas.resume(
                call.service(), ids, call.instant("lastChange"), call.user().name(), why(call));
        if (asked == 0)
            throw Refusal.conflict(
                    "These sagas have moved or got another request since you looked at them.",
                    "Look at the stuck sagas again.");
        return call.done(
                Links.to("sagas", "status", "stuck", "service", call.service().name()),
                "Asked " + Formats.plural(asked, "saga") + " to resume."
                        + (asked == ids.size()
                                ? ""
                                : " Left out " + Formats.plural(ids.size() - asked, "saga")
                                        + " that changed meanwhile."));
    }

    private static Response byApi(Call call) throws SQLException {
        var why = why(call);
        var chosen = selection(call, "ids");
        return Response.json(chosen.json(
                call.flag("dryRun")
                        ? 0
                        : ResumableSagas.resume(
                                call.service(),
                                chosen.ids(),
                                chosen.lastChange(),
                                call.user().name(),
                                why)));
    }

    private static ResumableSagas selection(Call call, String field) throws SQLException {
        var ids = ids(call.all(field));
        if (ids.isEmpty() != call.flag("all"))
            throw Refusal.badRequest("It is not clear which sagas to resume.", "Choose either some sagas, or all.");
        return ResumableSagas.of(call.service(), ids, call.optional("name"), AgeFilter.of(call));
    }

    private static List<UUID> ids(List<String> texts) {
        if (texts.size() > ResumableSagas.MOST)
            throw Refusal.badRequest("One action resumes at most " + ResumableSagas.MOST + " sagas.", "Choose fewer.");
        try {
            return texts.stream().map(UUID::fromString).distinct().toList();
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest("The id of a saga must be a UUID.", "Correct it.");
        }
    }

    private static String why(Call call) {
        if (call.why().isBlank())
            throw Refusal.badRequest("A request to a saga needs a reason.", "Say why. The audit trail keeps it.");
        return call.why();
    }
}
