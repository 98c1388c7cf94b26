package dev.tidings.console.overview;

import dev.tidings.console.sample.Sampled;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.doctor.report.JsonReport;

/** The addresses of the page Overview. */
public final class OverviewRoutes {

    private static final String REPORT = """
        {"at": "2026-01-31T12:00:00Z", "outcome": "findings",
         "broker": {"state": "seen", "address": "rabbit:5672/"}, "database": {"state": "seen", "address": "shop"},
         "findings": [{"severity": "error", "code": "queue-unconsumed", "about": "queue mails.queue",
                       "what": "no consumer; waiting messages: 100", "remedy": "Start the service that subscribes."}],
         "notes": [{"code": "outbox-old", "about": "outbox of orders", "what": "is empty"}]}""";

    private OverviewRoutes() {}

    public static void addTo(Routes routes, Context context) {
        var sampled = Sampled.of(context);
        routes.page("", Role.VIEWER, call -> call.page("overview/page.jte", new Overview(sampled.forPage())));
        routes.apiGet(
                        "doctor",
                        Role.VIEWER,
                        "Returns the findings, as doctor --json does. The field at says how old they are.",
                        call -> Response.json(new JsonReport(sampled.forApi().diagnosis()).json()))
                .returns(REPORT);
    }
}
