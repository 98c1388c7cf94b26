package dev.tidings.console;

import dev.tidings.console.activity.ActivityRoutes;
import dev.tidings.console.audit.AuditRoutes;
import dev.tidings.console.contracts.ContractRoutes;
import dev.tidings.console.events.EventRoutes;
import dev.tidings.console.failed.FailedRoutes;
import dev.tidings.console.flow.FlowRoutes;
import dev.tidings.console.flow.LeftoverRoutes;
import dev.tidings.console.message.MessageRoutes;
import dev.tidings.console.overview.OverviewRoutes;
import dev.tidings.console.sagas.SagaRoutes;
import dev.tidings.console.sample.MenuCounts;
import dev.tidings.console.trends.TrendRoutes;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Request;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Routes;
import dev.tidings.console.web.Site;
import dev.tidings.operations.services.Services;
import java.time.InstantSource;
import java.util.List;

/** All pages and the API, for any server. The server says who the user is. Thread-safe. */
public final class Console implements AutoCloseable {

    private static final List<String> STYLESHEETS =
            List.of("overview", "flow", "trends", "failed", "message", "sagas", "events", "contracts", "activity");

    private final Context context;
    private final Site site;

    private Console(Context context, Site site) {
        this.context = context;
        this.site = site;
    }

    /** Starts the background parts. The console closes the services. */
    public static Console start(Services services) {
        return start(new Context(services, InstantSource.system()), new Routes());
    }

    /** @param routes the server's own routes, to which the console adds its pages */
    public static Console start(Context context, Routes routes) {
        try {
            OverviewRoutes.addTo(routes, context);
            FlowRoutes.addTo(routes, context);
            LeftoverRoutes.addTo(routes);

            TrendRoutes.addTo(routes);
            FailedRoutes.addTo(routes, context);
            MessageRoutes.addTo(routes, context);
            SagaRoutes.addTo(routes, context);
            EventRoutes.addTo(routes, context);
            ContractRoutes.addTo(routes, context);
            AuditRoutes.addTo(routes, context);
            ActivityRoutes.addTo(routes, context);
            MenuCounts.addTo(routes, context);
            return new Console(context, new Site(context, routes, STYLESHEETS));
        } catch (RuntimeException e) {
            context.close();
            throw e;
        }
    }

    /** Answers a request. A failure becomes an error page. */
    public Response answer(Request request) {
        return site.answer(request);
    }

    public Site site() {
        return site;
    }

    /** Stops the background parts, and closes the connections. Idempotent. */
    @Override
    public void close() {
        context.close();
    }
}
