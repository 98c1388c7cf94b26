package dev.tidings.console.overview;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Overview. */
public final class OverviewRoutes {

    private OverviewRoutes() {}

    public static void addTo(Routes routes, Context context) {}
}
