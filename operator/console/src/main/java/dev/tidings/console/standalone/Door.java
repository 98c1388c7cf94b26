package dev.tidings.console.standalone;

import dev.tidings.console.standalone.LoginPage.Occasion;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Origins;
import dev.tidings.console.web.Probe;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Request;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.console.web.Site;
import dev.tidings.console.web.User;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entrance of the standalone console. It checks the host, and finds the user by cookie or token. Thread-safe. */
final class Door {

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final Duration BETWEEN_PRINTS = Duration.ofSeconds(10);
    private static final String BEARER = "Bearer ";
    private static final String SCRIPT = "script";
    private static final String WANTED = "-wanted";
    private static final int LONGEST_NAME = 100;

    private final Settings settings;
    private final InstantSource clock;
    private final LoginStore logins;
    private Instant nextPrint = Instant.MIN;

    Door(Settings settings, LoginStore logins, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
        this.logins = logins;
    }

    URI link(String name, Role role) {
        return settings.address().resolve("login?key=" + logins.invite(name, role));
    }

    void addTo(Routes routes) {
        routes.action("logout", Role.VIEWER, call -> {
            logins.end(call.user().secret());
            return call.redirect("");
        });
        routes.apiPost("login-links", Role.VIEWER, "Creates a login link. Only the token may do this.", this::invite)
                .requiredField("name", "string", "The person's name, for the audit trail.")
                .field("role", "string", "viewer (default), reader or operator; at most the role of the token.")
                .returns("{\"link\": \"http://127.0.0.1:3000/login?key=KEY\"}");
    }

    /** A session may not do this, because its user could then act under another name. */
    private Response invite(Call call) {
        if (!call.user().secret().equals(settings.token()))
            throw new Refusal(403, "Only the console's token may create links.", "Send it as Authorization: Bearer.");
        var chosen = call.choice("role", Role.class);
        var role = chosen == null ? Role.VIEWER : chosen;
        call.require(role);
        var name = call.text("name");
        if (!isName(name)) throw Refusal.badRequest("The name must be one line of 1 to 100 characters.", "Correct it.");
        return Response.json(Json.object().put("link", link(name, role).toString()));
    }

    static boolean isName(String name) {
        return !name.isBlank() && name.length() <= LONGEST_NAME && name.chars().noneMatch(Character::isISOControl);
    }

    /** @param anonymous the request without its user */
    Response answer(Site site, Request anonymous) {
        if (Probe.isAskedBy(anonymous.method(), anonymous.path())) return Probe.answer(true);
        try {
            return admit(site, anonymous);
        } catch (Refusal e) { // of the store of logins
            return site.refuse(anonymous, e);
        }
    }

    private Response admit(Site site, Request anonymous) {
        if (!isOwnHost(anonymous.header("Host")))
            return site.refuse(
                    anonymous,
                    new Refusal(
                            403,
                            "The console does not answer under this host name.",
                            "Start it with --public-url and the address that browsers use."));
        var welcome = redeem(anonymous);
        if (welcome != null) return welcome;
        var request = identified(anonymous);
        if (request.path().equals("login")) return login(site, request);
        var response = site.answer(request);
        if (request.path().equals("logout") && response.status() == 303)
            return response.header("Set-Cookie", cookie(request, "", Duration.ZERO));
        if (response.status() != 401) return response;
        if (!request.isApi()) return askForLogin(site, request);
        var remedy = "Start the console with TIDINGS_CONSOLE_TOKEN, and send it as Authorization: Bearer TOKEN.";
        return site.refuse(request, new Refusal(401, "The token is missing or wrong.", remedy))
                .header("WWW-Authenticate", "Bearer");
    }

    /** Refuses a stranger's name that resolves to this machine: its pages would count as the same origin. */
    private boolean isOwnHost(@Nullable String header) {
        if (header == null) return false;
        var host = header.toLowerCase(Locale.ROOT).replaceFirst(":\\d*$", "");
        return LOOPBACK.contains(host)
                || host.equalsIgnoreCase(settings.address().getHost());
    }

    private Request identified(Request request) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        headers.put("X-Forwarded-Host", settings.address().getRawAuthority().replaceFirst(":(80|443)$", ""));
        var authorization = request.header("Authorization");
        boolean isScript = request.isApi()
                && authorization != null
                && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
        if (!isScript) headers.remove("Authorization"); // that of a proxy must not replace the form's token
        var user = isScript && authorization != null
                ? script(authorization.substring(BEARER.length()).strip())
                : session(request);
        return new Request(request.method(), request.path(), request.query(), headers, request.body(), user, Map.of());
    }

    private @Nullable User script(String sent) {
        var token = settings.token();
        if (token == null || !Logins.digest(token).equals(Logins.digest(sent))) return null;
        return new User(SCRIPT, settings.role(), token);
    }

    private @Nullable User session(Request request) {
        // The error page needs these while the store of logins is down.
        if (request.path().startsWith("assets/")) return null;
        for (var secret : cookies(request, cookieName(request))) {
            var user = logins.user(secret);
            if (user != null) return user;
        }
        return null;
    }

    private static List<String> cookies(Request request, String name) {
        var header = request.header("Cookie");
        if (header == null) return List.of();
        return Stream.of(header.split(";", -1))
                .map(pair -> pair.strip().replace("\"", "").split("=", 2)) // the JDK's client quotes the value
                .filter(both -> both.length == 2 && both[0].equals(name))
                .map(both -> both[1])
                .toList();
    }

    private Response askForLogin(Site site, Request request) {
        var page = loginPage(site, request, Occasion.NO_SESSION);
        if (!WantedPage.isOpenedBy(request)) return page;
        return page.header("Set-Cookie", wantedCookie(request, WantedPage.cookieOf(request)));
    }

    /** Returns null unless the request has a valid link. It ignores an earlier session, whose database may be down. */
    private @Nullable Response redeem(Request request) {
        var secret = hasKey(request) ? logins.redeem(request.query().substring("key=".length())) : null;
        if (secret == null) return null;
        boolean wantsPage = !cookies(request, cookieName(request) + WANTED).isEmpty();
        // A response sets one cookie, so a second visit uses up the wanted page.
        return Site.finish(request, Response.redirect(wantsPage ? "./login" : "./"))
                .header("Set-Cookie", cookie(request, secret, Logins.SESSION_LIFE));
    }

    private static boolean hasKey(Request request) {
        return request.path().equals("login")
                && request.method().equals("GET")
                && request.query().startsWith("key=");
    }

    private Response login(Site site, Request request) {
        if (request.method().equals("POST")) return printLink(site, request);
        var wanted = cookies(request, cookieName(request) + WANTED).stream().findFirst();
        if (request.user() != null)
            return Site.finish(request, Response.redirect(WantedPage.addressIn(wanted.orElse(""))))
                    .header("Set-Cookie", wantedCookie(request, ""));
        return loginPage(site, request, hasKey(request) ? Occasion.LINK_USED : Occasion.NO_SESSION);
    }

    /** Anybody may ask, because only the owner of the console's output sees the link. */
    private Response printLink(Site site, Request request) {
        var printer = settings.printer();
        if (printer == null || Origins.isForeign(request)) return loginPage(site, request, Occasion.NO_SESSION);
        if (mayPrint()) printer.accept(link(settings.name(), settings.role()));
        return loginPage(site, request, Occasion.LINK_PRINTED).status(200);
    }

    private synchronized boolean mayPrint() {
        var now = clock.instant();
        if (now.isBefore(nextPrint)) return false;
        nextPrint = now.plus(BETWEEN_PRINTS);
        return true;
    }

    private Response loginPage(Site site, Request request, Occasion occasion) {
        return site.page(request, "login.jte", new LoginPage(occasion, settings.printer() != null))
                .status(401);
    }

    /**
     * Lax, so that a link in a chat opens its page. Without a path, the browser takes the directory of the login,
     * which is the console's root under any prefix.
     */
    private String cookie(Request request, String value, Duration life) {
        return cookieName(request) + "=" + value + attributes(life);
    }

    /** An empty value deletes it. It needs a path, because a page in any directory sets it. */
    private String wantedCookie(Request request, String value) {
        return cookieName(request) + WANTED + "=" + value + "; Path="
                + settings.address().getRawPath() + attributes(value.isEmpty() ? Duration.ZERO : Logins.LINK_LIFE);
    }

    private String attributes(Duration life) {
        return "; Max-Age=" + life.toSeconds() + "; HttpOnly; SameSite=Lax"
                + ("https".equals(settings.address().getScheme()) ? "; Secure" : "");
    }

    /** Browsers share cookies between the ports of a host. Through tunnels, only Host tells two consoles apart. */
    private String cookieName(Request request) {
        // A proxy may give each replica its own Host.
        var host = logins instanceof SharedLogins ? "" : request.header("Host");
        return "tidings-" + Logins.digest(settings.address() + " " + host).substring(0, 8);
    }
}
