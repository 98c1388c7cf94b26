package dev.tidings.console.contracts;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Contracts. */
public final class ContractRoutes {

    private ContractRoutes() {}

    public static void addTo(Routes routes, Context context) {}
}
