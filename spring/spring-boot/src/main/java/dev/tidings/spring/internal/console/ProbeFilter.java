package dev.tidings.spring.internal.console;

import dev.tidings.console.web.Probe;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/** Answers the probe before the application's filters, so that it needs no rule of security and opens no session. */
@SuppressWarnings("serial") // no container stores a filter
final class ProbeFilter extends HttpFilter {

    private final BooleanSupplier isUp;

    ProbeFilter(BooleanSupplier isUp) {
        this.isUp = isUp;
    }

    @Override
    protected void doFilter(HttpServletRequest http, HttpServletResponse out, FilterChain chain)
            throws IOException, ServletException {
        if (Probe.isAskedBy(http.getMethod(), Probe.PATH))
            ConsoleServlet.send(Probe.answer(isUp.getAsBoolean()), http, out);
        else chain.doFilter(http, out);
    }
}
