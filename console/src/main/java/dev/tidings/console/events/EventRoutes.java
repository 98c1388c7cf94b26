package dev.tidings.console.events;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Events. */
public final class EventRoutes {

    private EventRoutes() {}

    public static void addTo(Routes routes, Context context) {}
}
