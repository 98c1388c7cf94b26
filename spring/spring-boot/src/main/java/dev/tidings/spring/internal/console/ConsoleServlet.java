package dev.tidings.spring.internal.console;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.console.Console;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Request;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.User;
import dev.tidings.spring.internal.properties.TidingsProperties;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.PropertyAccessorFactory;

/** Hands requests to the console, with the application's principal. */
@SuppressWarnings("serial") // no container stores a servlet
final class ConsoleServlet extends HttpServlet {

    /** The attribute in which Spring Security's CSRF filter offers its token. */
    private static final String CSRF_TOKEN = "org.springframework.security.web.csrf.CsrfToken";

    private final TidingsProperties.Console settings;
    private final Supplier<@Nullable Console> running;

    ConsoleServlet(TidingsProperties.Console settings, Supplier<@Nullable Console> running) {
        this.settings = settings;
        this.running = running;
    }

    @Override
    protected void service(HttpServletRequest http, HttpServletResponse out) throws IOException {
        var console = running.get();
        // With a forwarded prefix, Spring changes both the URI and the context path.
        var root = http.getContextPath() + settings.path();
        var uri = http.getRequestURI();
        if (console == null) out.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        else if (uri.equals(root)) send(toRoot(http), http, out);
        else if (uri.startsWith(root + "/")) serve(console, uri.substring(root.length() + 1), http, out);
        // Another spelling of the path, which the application's rules may not have recognised.
        else out.sendError(HttpServletResponse.SC_NOT_FOUND);
    }

    /** Relative, so that it holds behind any proxy. The links of the pages need the slash. */
    private Response toRoot(HttpServletRequest http) {
        var name = settings.path().substring(settings.path().lastIndexOf('/') + 1);
        return Response.redirect(name + "/" + (http.getQueryString() == null ? "" : "?" + http.getQueryString()));
    }

    private void serve(Console console, String path, HttpServletRequest http, HttpServletResponse out)
            throws IOException {
        var secret = FormSecret.of(http);
        var principal = http.getUserPrincipal();
        var logout = settings.logoutPath() == null ? null : http.getContextPath() + settings.logoutPath();
        var user = principal == null ? null : new User(principal.getName(), roleOf(http), secret.value(), logout);
        boolean isAdmitted = user != null && user.role() != null;
        boolean hasForms = isAdmitted && !path.startsWith("api/") && !path.startsWith("assets/");
        var request = new Request(
                http.getMethod(),
                path,
                requireNonNullElse(http.getQueryString(), ""),
                headersOf(http),
                isAdmitted ? SentBody.of(http) : InputStream.nullInputStream(),
                user,
                hasForms ? csrfField(http) : Map.of());
        var response = console.answer(request);
        if (user == null && response.status() == HttpServletResponse.SC_UNAUTHORIZED)
            response = console.site().refuse(request, nobody());
        else if (!isAdmitted && response.status() == HttpServletResponse.SC_FORBIDDEN)
            response = console.site().refuse(request, noRole());
        if (hasForms) secret.keepIn(out);
        send(response, http, out);
    }

    private @Nullable Role roleOf(HttpServletRequest http) {
        if (http.isUserInRole(settings.operatorRole())) return Role.OPERATOR;
        if (http.isUserInRole(settings.readerRole())) return Role.READER;
        return http.isUserInRole(settings.viewerRole()) ? Role.VIEWER : null;
    }

    private Refusal nobody() {
        return new Refusal(
                HttpServletResponse.SC_UNAUTHORIZED,
                "Nobody is logged in, and the console has no login of its own here.",
                "Log in to the application. If it has no login, add spring-boot-starter-security, and make it require"
                        + " one for " + settings.path() + "/**.");
    }

    private Refusal noRole() {
        return new Refusal(
                HttpServletResponse.SC_FORBIDDEN,
                "You have no role of the console.",
                "Ask for the role %s, %s or %s in this application."
                        .formatted(settings.viewerRole(), settings.readerRole(), settings.operatorRole()));
    }

    private static Map<String, String> headersOf(HttpServletRequest http) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        for (var name : Collections.list(http.getHeaderNames())) headers.put(name, http.getHeader(name));
        // Spring's filter for forwarded headers removes this one, and puts its value into the server's name.
        int port = http.getServerPort();
        boolean isDefault = port == (http.isSecure() ? 443 : 80);
        headers.putIfAbsent("X-Forwarded-Host", http.getServerName() + (isDefault ? "" : ":" + port));
        return headers;
    }

    /** Reads the token by its properties, so that the starter needs no version of Spring Security. */
    private static Map<String, String> csrfField(HttpServletRequest http) {
        var token = http.getAttribute(CSRF_TOKEN);
        if (token == null) return Map.of();
        var properties = PropertyAccessorFactory.forBeanPropertyAccess(token);
        return Map.of(
                String.valueOf(properties.getPropertyValue("parameterName")),
                String.valueOf(properties.getPropertyValue("token")));
    }

    static void send(Response response, HttpServletRequest http, HttpServletResponse out) throws IOException {
        out.setStatus(response.status());
        response.headers().forEach((name, value) -> {
            if (name.equals("Vary")) out.addHeader(name, value); // a filter may have named other headers
            else out.setHeader(name, value);
        });
        out.setContentLength(response.body().length);
        if (!http.getMethod().equals("HEAD")) out.getOutputStream().write(response.body());
    }
}
