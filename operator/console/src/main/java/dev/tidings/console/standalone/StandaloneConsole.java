package dev.tidings.console.standalone;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tidings.console.Console;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Request;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Route;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.services.Services;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The console on a port of its own. Thread-safe. */
public final class StandaloneConsole implements AutoCloseable {

    public static final int DEFAULT_PORT = 3000;

    private static final int SHORTEST_TOKEN = 32;
    private static final int MOST_REQUESTS = 64;
    private static final Duration LONGEST_REQUEST = Duration.ofMinutes(1);

    private final HttpServer server;
    private final Settings settings;
    private final Door door;
    private final Console console;
    private final RequestThreads threads;

    private StandaloneConsole(HttpServer server, Settings settings, LoginStore logins, Context context, Routes routes) {
        this.server = server;
        this.settings = settings;
        this.door = new Door(settings, logins, context.clock());
        door.addTo(routes);
        this.console = Console.start(context, routes);
        this.threads = new RequestThreads(MOST_REQUESTS, LONGEST_REQUEST);
    }

    /** The console closes the services, also if it cannot start. */
    public static Builder on(Services services) {
        return on(new Context(services, InstantSource.system()), new Routes());
    }

    /** @param routes further routes */
    public static Builder on(Context context, Routes routes) {
        return new Builder(context, routes);
    }

    /** Returns the address for browsers, with a slash at its end. */
    public URI address() {
        return settings.address();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** Returns a new link that logs in once, within an hour. Keep it out of logs. */
    public URI loginLink() {
        return loginLink(settings.name(), settings.role());
    }

    public URI loginLink(String name, Role role) {
        return door.link(name, role);
    }

    public List<Route> routes() {
        return console.site().routes();
    }

    /** Stops at once. Bulk jobs continue at the next start. Idempotent. */
    @Override
    public void close() {
        try (console;
                threads) {
            server.stop(0);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var headers = new HashMap<String, String>();
            exchange.getRequestHeaders().forEach((name, values) -> headers.put(name, values.getFirst()));
            var uri = exchange.getRequestURI();
            var request = new Request(
                    exchange.getRequestMethod(),
                    uri.getRawPath().replaceFirst("^/", ""),
                    requireNonNullElse(uri.getRawQuery(), ""),
                    headers,
                    exchange.getRequestBody(),
                    null,
                    Map.of());
            send(door.answer(console.site(), request), exchange);
        }
    }

    private static void send(Response response, HttpExchange exchange) throws IOException {
        // A client that still sends would see a reset instead of the answer.
        if (response.status() == 413) exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
        response.headers().forEach(exchange.getResponseHeaders()::set);
        boolean isEmpty =
                response.body().length == 0 || exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(response.status(), isEmpty ? -1 : response.body().length);
        if (isEmpty) return;
        // The server keeps a buffer of twice the largest write for each connection.
        var body = response.body();
        for (int at = 0; at < body.length; at += 16_384)
            exchange.getResponseBody().write(body, at, Math.min(16_384, body.length - at));
    }

    /** The options. {@link #start} checks them. */
    public static final class Builder {

        private final Context context;
        private final Routes routes;
        private InetAddress host = InetAddress.getLoopbackAddress();
        private int port = DEFAULT_PORT;
        private String name = System.getProperty("user.name", "operator");
        private Role role = Role.OPERATOR;
        private @Nullable URI publicAddress;
        private @Nullable String token;
        private @Nullable Consumer<URI> printer;
        private boolean sharesLogins;

        private Builder(Context context, Routes routes) {
            this.context = context;
            this.routes = routes;
        }

        /** Default: loopback. Any other address needs a {@link #publicAddress}. */
        public Builder host(InetAddress host) {
            this.host = host;
            return this;
        }

        /** Default 3000; 0 for a free one. */
        public Builder port(int port) {
            this.port = port;
            return this;
        }

        /** Sets the name in the audit trail. Default: the user of the process. */
        public Builder name(String name) {
            this.name = name;
            return this;
        }

        /** Sets the role of the login links and of the token. Default: operator. */
        public Builder role(Role role) {
            this.role = role;
            return this;
        }

        /** Sets the address that browsers use, such as that of a proxy with its prefix. */
        public Builder publicAddress(@Nullable URI address) {
            this.publicAddress = address;
            return this;
        }

        /** Lets scripts call the API with this bearer token. */
        public Builder token(@Nullable String token) {
            this.token = token;
            return this;
        }

        /** Keeps links and sessions in a database, so that they hold on each console with the same token. */
        public Builder shareLogins() {
            this.sharesLogins = true;
            return this;
        }

        /** Lets the login page ask for a new link. The printer shows it to the person who started the console. */
        public Builder printLinks(Consumer<URI> printer) {
            this.printer = printer;
            return this;
        }

        /**
         * @throws IllegalArgumentException if an option is not valid
         * @throws java.net.BindException if the port is taken
         */
        public StandaloneConsole start() throws IOException {
            HttpServer server = null;
            try {
                check();
                // The server writes headers and body apart. Otherwise each answer waits 40 ms for an ack.
                System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
                server = HttpServer.create(new InetSocketAddress(host, port), 0);
                var settings = new Settings(name, role, address(server.getAddress()), token, printer);
                var standalone = new StandaloneConsole(server, settings, logins(), context, routes);
                server.setExecutor(standalone.threads);
                server.createContext("/", standalone::serve);
                server.start();
                return standalone;
            } catch (IOException | RuntimeException e) {
                if (server != null) server.stop(0);
                context.close();
                throw e;
            }
        }

        private LoginStore logins() {
            return sharesLogins
                    ? new SharedLogins(context.services(), requireNonNull(token), role)
                    : new Logins(context.clock());
        }

        void check() {
            if (sharesLogins && (token == null || publicAddress == null))
                throw new IllegalArgumentException(
                        "Consoles that share logins need the same token and the same public URL. Set both.");
            if (port < 0 || port > 65_535) throw new IllegalArgumentException("The port must be within 0 and 65535.");
            if (!Door.isName(name))
                throw new IllegalArgumentException("The name must be one line of 1 to 100 characters.");
            if (token != null && !token.matches("[!-~]{" + SHORTEST_TOKEN + ",}"))
                throw new IllegalArgumentException("The token must have at least " + SHORTEST_TOKEN
                        + " characters of ASCII, and no space. openssl rand -hex 32 prints one.");
            if (publicAddress == null && !host.isLoopbackAddress())
                throw new IllegalArgumentException(
                        "Beyond loopback, the console needs the address that browsers use. Set the public URL.");
            if (publicAddress != null && !isPlain(publicAddress))
                throw new IllegalArgumentException(
                        "The public URL must be http(s)://host:port/prefix/, without credentials and query.");
        }

        private static boolean isPlain(URI address) {
            return ("http".equals(address.getScheme()) || "https".equals(address.getScheme()))
                    && address.getHost() != null
                    && address.getRawUserInfo() == null
                    && address.getRawQuery() == null
                    && address.getRawFragment() == null;
        }

        private URI address(InetSocketAddress bound) {
            if (publicAddress != null)
                return publicAddress.getRawPath().endsWith("/") ? publicAddress : URI.create(publicAddress + "/");
            var literal = host.getHostAddress().replace("0:0:0:0:0:0:0:1", "::1");
            try {
                return new URI("http", null, literal, bound.getPort(), "/", null, null);
            } catch (URISyntaxException e) {
                throw new IllegalArgumentException("The host " + literal + " cannot be part of a URL.", e);
            }
        }
    }
}
