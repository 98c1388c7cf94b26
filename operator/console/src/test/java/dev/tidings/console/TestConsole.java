package dev.tidings.console;

import dev.tidings.Tidings;
import dev.tidings.console.standalone.StandaloneConsole;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.services.Services;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A standalone console on a new database with the service {@code orders}. It starts at the first request, and ends with
 * its test; as a parameter of a {@code @BeforeAll} method, with its class.
 */
public final class TestConsole implements AutoCloseable {

    public static final String ORDERS = "orders";
    public static final String TOKEN = "a-token-for-the-scripts-of-tests-0123456789";

    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("tidings.patience.seconds", 120));

    private final TestServer server;
    private final List<TestDatabase> databases = new ArrayList<>();
    private final InMemoryBroker broker = InMemoryBroker.create();
    private final List<Tidings> applications = new ArrayList<>();
    private final Map<Role, Visitor> visitors = new EnumMap<>(Role.class);
    private Routes routes = new Routes();
    private UnaryOperator<StandaloneConsole.Builder> options = builder -> builder;
    private @Nullable String brokerUri;
    private @Nullable Context context;
    private @Nullable StandaloneConsole console;
    private volatile Duration ahead = Duration.ZERO;

    private TestConsole(TestServer server) {
        this.server = server;
        databases.add(server.create(true));
    }

    public TestDatabase database() {
        return databases.getFirst();
    }

    /** Adds a schema to the first database. */
    public Service addService(String schema) {
        database().execute(Migrations.script(schema));
        if (context != null) context.services().refresh();
        return service(schema);
    }

    /** Adds a database with one schema. Call it before the first request. */
    public TestDatabase addDatabase(String schema) {
        var database = server.create(schema.equals(ORDERS));
        if (!schema.equals(ORDERS)) database.execute(Migrations.script(schema));
        databases.add(database);
        return database;
    }

    /** Returns a schema of the first database, on connections of its own. */
    public Service service(String schema) {
        return new Service(schema, database().dataSource(), schema);
    }

    /** Starts a real application on a schema of the first database, with the broker in memory. */
    public Tidings run(String schema, UnaryOperator<Tidings.Builder> settings) {
        var tidings = settings.apply(Tidings.builder()
                        .source("urn:shop:" + schema)
                        .broker(broker.connect())
                        .format(CloudEventsJson.format())
                        .store(PostgresStore.of(database().dataSource(), schema)))
                .build();
        applications.add(tidings);
        tidings.start();
        return tidings;
    }

    public InMemoryBroker broker() {
        return broker;
    }

    /** Gives the console a real broker. Call it before the first request. */
    public void useBroker(String uri) {
        brokerUri = uri;
    }

    /** Changes the options of the server. Call it before the first request. */
    public void configure(UnaryOperator<StandaloneConsole.Builder> options) {
        this.options = options;
    }

    /** Returns the list for further routes. Add them before the first request. */
    public Routes routes() {
        return routes;
    }

    /** Moves the console's clock forward. */
    public void pass(Duration time) {
        ahead = ahead.plus(time);
    }

    public Visitor viewer() {
        return as(Role.VIEWER);
    }

    public Visitor reader() {
        return as(Role.READER);
    }

    public Visitor operator() {
        return as(Role.OPERATOR);
    }

    /** Returns a person who is logged in. The name is that of the role. */
    public Visitor as(Role role) {
        var link = standalone().loginLink(role.word(), role);
        return visitors.computeIfAbsent(role, key -> stranger().logIn(link));
    }

    public Visitor stranger() {
        return new Visitor(standalone().address());
    }

    /** Returns the browser, logged in with this role. */
    public Browser browser(Role role) {
        var browser = server.browser();
        browser.logIn(standalone().address(), standalone().loginLink(role.word(), role));
        return browser;
    }

    /** Saves a page as the operator sees it, in {@code target/screenshots}: wide and light, wide and dark, narrow. */
    public List<Path> screenshots(String address, String name) {
        var browser = browser(Role.OPERATOR);
        return List.of(
                browser.size(1280).dark(false).open(address).screenshot(name + "-light"),
                browser.dark(true).screenshot(name + "-dark"),
                browser.size(360).dark(false).screenshot(name + "-narrow"));
    }

    public Context context() {
        if (context != null) return context;
        try {
            var services = Services.builder(PATIENCE);
            for (var each : databases)
                services.database(
                        each.url(), each.server().user(), each.server().password());
            if (brokerUri != null) services.broker(brokerUri);
            context = new Context(services.build(), () -> Instant.now().plus(ahead));
            return context;
        } catch (UnreachableException e) {
            throw new IllegalStateException(e);
        }
    }

    public StandaloneConsole standalone() {
        if (console != null) return console;
        try {
            console = options.apply(
                            StandaloneConsole.on(context(), routes).port(0).token(TOKEN))
                    .start();
            return console;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Stops the console. The next request starts another one on the same databases. */
    public void stop() {
        if (console != null) console.close();
        if (context != null) context.close();
        console = null;
        context = null;
        routes = new Routes();
        visitors.clear();
    }

    @Override
    public void close() {
        server.leavePage();
        stop();
        applications.forEach(Tidings::close);
    }

    /** Gives a test, and its {@code @BeforeEach} methods, the same console. */
    public static final class Extension implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == TestConsole.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            var server = context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL)
                    .computeIfAbsent(TestServer.class, key -> new TestServer(), TestServer.class);
            return context.getStore(Namespace.GLOBAL)
                    .computeIfAbsent(TestConsole.class, key -> new TestConsole(server), TestConsole.class);
        }
    }
}
