package dev.tidings.console.activity;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Activity. */
public final class ActivityRoutes {

    private ActivityRoutes() {}

    public static void addTo(Routes routes, Context context) {}
}
