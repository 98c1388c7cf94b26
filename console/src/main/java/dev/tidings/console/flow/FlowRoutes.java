package dev.tidings.console.flow;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Flow. */
public final class FlowRoutes {

    private FlowRoutes() {}

    public static void addTo(Routes routes, Context context) {}
}
