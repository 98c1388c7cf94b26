package dev.tidings.console.contracts;

import dev.tidings.console.sample.Sampled;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.contract.Retirement;
import dev.tidings.operations.contract.TypeUse;
import java.sql.SQLException;

/** The addresses of the page Contracts. */
public final class ContractRoutes {

    private static final String USE = """
        "type": "order.placed", "kind": "event", "publishers": [{"service": "orders", "observed": true}],
        "readers": [{"service": "mails", "queue": "mails.queue", "pattern": "order.*", "versions": ["1.0.0"]}]""";

    private static final String CONTRACTS = """
        "contracts": [{"service": "mails", "queues": ["mails.queue"], "version": "1.0.0", "contract": {"data": {}}}]""";

    private ContractRoutes() {}

    public static void addTo(Routes routes, Context context) {
        var sampled = Sampled.of(context);
        routes.page(
                "contracts",
                Role.VIEWER,
                call -> call.page(
                        "contracts/page.jte",
                        ContractsPage.of(sampled.forPage(), call.optional("service"), call.optional("type"))));
        routes.page(
                "contracts/type",
                Role.VIEWER,
                call -> call.page("contracts/type.jte", TypePage.of(call, sampled.forPage())));
        routes.action("contracts/retire", Role.OPERATOR, call -> {
            retire(call);
            return call.done(Links.to("flow", "service", call.text("service")), "Retired the queue.");
        });
        addApi(routes, sampled);
    }

    private static void addApi(Routes routes, Sampled sampled) {
        routes.apiGet(
                        "contracts",
                        Role.VIEWER,
                        "Lists the types of messages, with their publishers and readers.",
                        call -> {
                            var sample = sampled.forApi();
                            return Response.json(TypeUse.json(sample.types()).set("outages", Sampled.outages(sample)));
                        })
                .returns("{\"types\": [{" + USE + "}], \"outages\": []}");
        routes.apiGet(
                        "contracts/type",
                        Role.VIEWER,
                        "Returns a type, with the contracts that its readers announce.",
                        call -> {
                            var page = TypePage.of(call, sampled.forApi());
                            var json = page.use().json();
                            var contracts = json.putArray("contracts");
                            for (var each : page.contracts()) contracts.add(each.json());
                            return Response.json(json.set(
                                    "outages", Sampled.outages(page.sample()).addAll(Json.outages(page.outages()))));
                        })
                .requiredQuery("type", "The name of the type.")
                .returns("{" + USE + ", " + CONTRACTS + ", \"outages\": []}");
        routes.apiPost(
                        "contracts/retire",
                        Role.OPERATOR,
                        "Deletes a service's records of a queue that it no longer uses.",
                        call -> {
                            retire(call);
                            return Response.json(Json.object()
                                    .put("queue", call.text("queue"))
                                    .put("retired", true));
                        })
                .requiredField("service", "string", "The name of the service.")
                .requiredField("queue", "string", "The name of the queue.")
                .why()
                .refuses(409, "The service has no records of the queue, or still needs them.")
                .returns("{\"queue\": \"mails.queue\", \"retired\": true}");
    }

    private static void retire(Call call) throws SQLException {
        var retirement = new Retirement(call.text("queue"));
        if (!retirement.in(call.service(), call.user().name(), call.why()))
            throw Refusal.conflict(
                    "There are no records of " + retirement.queue() + ".", "Somebody may have retired it.");
    }
}
