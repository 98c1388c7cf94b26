package dev.tidings.console.sagas;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Sagas. */
public final class SagaRoutes {

    private SagaRoutes() {}

    public static void addTo(Routes routes, Context context) {}
}
