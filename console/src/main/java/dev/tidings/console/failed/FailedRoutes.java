package dev.tidings.console.failed;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Failed messages. */
public final class FailedRoutes {

    private FailedRoutes() {}

    public static void addTo(Routes routes, Context context) {}
}
