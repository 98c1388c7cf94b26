package dev.tidings.console.message;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Message. */
public final class MessageRoutes {

    private MessageRoutes() {}

    public static void addTo(Routes routes, Context context) {}
}
