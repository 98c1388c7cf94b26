package dev.tidings.console.sagas;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.console.web.AgeFilter;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.saga.SagaGroup;
import dev.tidings.operations.saga.SagaList;
import dev.tidings.operations.saga.SagaOverview;
import dev.tidings.operations.saga.SagaReport;
import dev.tidings.operations.saga.SagaReport.Contents;
import dev.tidings.operations.saga.SagaRequests;
import dev.tidings.operations.saga.SagaRequests.Answer;
import dev.tidings.operations.saga.SagaRequests.Asking;
import dev.tidings.saga.SagaRequest;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The addresses of the page Sagas. */
public final class SagaRoutes {

    private static final int PAGE = 50;

    private SagaRoutes() {}

    public static void addTo(Routes routes, Context context) {
        routes.page("sagas", Role.VIEWER, SagaRoutes::index);
        routes.page("sagas/{service}/{id}", Role.VIEWER, SagaRoutes::show);
        routes.page("sagas/{service}/{id}/state", Role.READER, SagaRoutes::download);
        for (var request : SagaRequest.values())
            routes.action("sagas/{service}/{id}/" + SagaRequests.verb(request), Role.OPERATOR, call -> {
                ask(call, request, call.text("stamp"));
                return call.done(
                        address(call.service().name(), call.uuid("id")),
                        "Asked the saga to " + SagaRequests.verb(request) + ".");
            });
        ResumeRoutes.addTo(routes);
        SagaApi.addTo(routes);
    }

    public static String address(String service, UUID id) {
        return "sagas/" + service + "/" + id;
    }

    private static Response index(Call call) {
        var group = call.choice("status", SagaGroup.class);
        var name = call.optional("name");
        if (group == null)
            return call.page(
                    "sagas/overview.jte", new OverviewPage(call.askShared(service -> SagaOverview.of(service, name))));
        var query = query(call, group);
        return call.page("sagas/list.jte", new ListPage(query, call.askShared(service -> SagaList.of(service, query))));
    }

    static SagaList.Query query(Call call, SagaGroup group) {
        UUID after = call.optional("after") == null ? null : call.uuid("after");
        if (after != null && call.optional("service") == null)
            throw Refusal.badRequest("The value of after belongs to one service.", "Name the service, too.");
        return new SagaList.Query(call.optional("name"), group, after, PAGE, AgeFilter.of(call));
    }

    private static Response show(Call call) throws SQLException {
        return call.page("sagas/show.jte", new SagaPage(call.service().name(), report(call, Contents.PREVIEWS)));
    }

    static SagaReport report(Call call, Contents forReaders) throws SQLException {
        return SagaReport.of(call.service(), call.uuid("id"), call.mayRead() ? forReaders : Contents.NONE)
                .orElseThrow(() -> unknown(call));
    }

    private static Response download(Call call) throws SQLException {
        var state = SagaReport.stateOf(call.service(), call.uuid("id")).orElseThrow(() -> unknown(call));
        return Response.download("saga-" + call.uuid("id") + ".json", state.getBytes(UTF_8));
    }

    /** Stores the request, or ends the call with the reason why it was not stored. */
    static void ask(Call call, SagaRequest request, @Nullable String stamp) throws SQLException {
        var person = call.action("saga", "");
        if (person.why().isBlank())
            throw Refusal.badRequest("A request to a saga needs a reason.", "Say why. The audit trail keeps it.");
        var asking = new Asking(request, person.who(), person.why(), stamp);
        switch (SagaRequests.ask(call.service(), call.uuid("id"), asking)) {
            case Answer.Asked() -> {}
            case Answer.NoSuchSaga() -> throw unknown(call);
            case Answer.NotAllowed(var why) -> throw Refusal.conflict(why, "Look at the saga again.");
            case Answer.Stale(var status) ->
                throw Refusal.conflict(
                        "The saga has moved or got another request since you looked at it. It is "
                                + SagaWords.word(status) + " now.",
                        "Look at the saga again, and repeat the request if it still fits.");
        }
    }

    private static Refusal unknown(Call call) {
        return Refusal.notFound(
                "The service " + call.shownService() + " has no saga " + call.uuid("id") + ".",
                "The retention deletes sagas some time after their end.");
    }
}
