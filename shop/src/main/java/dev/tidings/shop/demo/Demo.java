package dev.tidings.shop.demo;

import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitAddress;
import dev.tidings.shop.email.EmailService;
import dev.tidings.shop.gateway.PaymentGateway;
import dev.tidings.shop.inventory.InventoryService;
import dev.tidings.shop.order.OrderService;
import dev.tidings.shop.payment.PaymentService;
import dev.tidings.shop.service.ShopService;
import dev.tidings.shop.user.UserService;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Broker, database, mail sink and services in one process.
 *
 * <p>Thread-safe: {@link #close} during {@link #start} waits for the parts that are starting, then stops all parts. A
 * closed demo cannot start again.
 */
public final class Demo implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Demo.class);

    private final DemoSettings settings;
    private final Deque<Running> parts = new ArrayDeque<>();
    private boolean closed;
    private @Nullable Observer observer;
    private @Nullable Consumer<URI> linkPrinter;
    private @Nullable URI broker;
    private @Nullable QueueClient queues;
    private DatabaseAccess database = new DatabaseAccess("", "", "");

    public Demo(DemoSettings settings) {
        this.settings = settings;
    }

    /**
     * Starts all parts and returns when they answer. If one fails, the others stop.
     *
     * @param progress receives each part's name before it starts
     * @throws DemoException if a port is taken; no part has started then
     */
    public void start(Consumer<String> progress) {
        if (observer != null) Observation.endOrphans(settings.observationDirectory());
        refuseTakenPorts();
        try {
            startParts(progress);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Starts each part after the parts that it needs. */
    private void startParts(Consumer<String> progress) {
        startServers(progress);
        FormerTransport.requireSame(settings, database);
        if (settings.transport() == Transport.POSTGRES) queues(); // creates the schema that FormerTransport looks for
        if (settings.transport() == Transport.KAFKA) FormerTransport.markKafka(database);
        startServices(progress);
        var printer = linkPrinter;
        if (printer != null)
            begin(
                    Part.CONSOLE,
                    progress,
                    () -> DemoConsole.start(portOf(Part.CONSOLE), database, broker, settings.kafka(), printer));
        var observer = this.observer;
        if (observer != null) begin(Part.PROMETHEUS, progress, () -> observe(observer));
    }

    private synchronized void startServers(Consumer<String> progress) {
        requireOpen();
        var servers = new SideBySide(progress);
        var realDatabase = settings.database();
        if (realDatabase == null) servers.begin(Part.DATABASE, former -> embeddedDatabase());
        if (settings.embedsBroker()) servers.begin(Part.BROKER, former -> embeddedBroker());
        if (settings.kafka() != null) servers.begin(Part.KAFKA, former -> DemoKafka.start(settings));
        servers.begin(Part.SMTP, former -> Mailbox.start(portOf(Part.SMTP)));
        servers.begin(Part.GATEWAY, former -> PaymentGateway.start(portOf(Part.GATEWAY)));
        servers.finish(this::keep);
        database = realDatabase == null ? accessTo(running(EmbeddedDatabase.class)) : realDatabase;
        broker = settings.embedsBroker() ? running(EmbeddedBroker.class).uri() : settings.broker();
    }

    /**
     * The services create their beans at the same time, but open one after the other. So the queues of the subscribers
     * exist before a customer can cause an event.
     */
    private synchronized void startServices(Consumer<String> progress) {
        requireOpen();
        var services = new SideBySide(progress);
        var gateway = Map.of("payment.gateway", http(Part.GATEWAY, "").toString());
        begin(services, EmailService.SERVICE, Part.EMAILS, mailSettings());
        begin(services, PaymentService.SERVICE, Part.PAYMENTS, gateway);
        begin(services, InventoryService.SERVICE, Part.INVENTORY, Map.of());
        begin(services, OrderService.SERVICE, Part.ORDERS, Map.of());
        begin(services, UserService.SERVICE, Part.USERS, Map.of());
        services.finish(this::keep);
    }

    /**
     * Makes {@link #start} start Prometheus and Alertmanager too.
     *
     * @param rules file with the alerts
     */
    void observeWith(Observation.Programs programs, Path rules) {
        observer = new Observer(programs, rules);
    }

    /**
     * Makes {@link #start} start the console too.
     *
     * @param printer shows the link that somebody asks for on the login page
     */
    void serveConsole(Consumer<URI> printer) {
        linkPrinter = printer;
    }

    private record Observer(Observation.Programs programs, Path rules) {}

    private Observation observe(Observer observer) {
        var services = Stream.of(Part.USERS, Part.EMAILS, Part.ORDERS, Part.INVENTORY, Part.PAYMENTS)
                .map(part ->
                        "  - {job_name: %s, metrics_path: /actuator/prometheus, static_configs: [{targets: [\"127.0.0.1:%d\"]}]}"
                                .formatted(part.label(), portOf(part)))
                .collect(Collectors.joining("\n"));
        var prometheus = new Observation.Server(
                portOf(Part.PROMETHEUS), """
                global: {scrape_interval: 5s, evaluation_interval: 5s}
                rule_files: ["%s"]
                alerting: {alertmanagers: [{static_configs: [{targets: ["127.0.0.1:%d"]}]}]}
                scrape_configs:
                %s
                """.formatted(observer.rules(), portOf(Part.ALERTMANAGER), services));
        var alertmanager = new Observation.Server(portOf(Part.ALERTMANAGER), """
                route: {receiver: nobody, group_by: [alertname, job], group_wait: 5s}
                receivers: [{name: nobody}]
                """);
        return Observation.start(observer.programs(), settings.observationDirectory(), prometheus, alertmanager);
    }

    private int portOf(Part part) {
        return settings.ports().of(part);
    }

    URI http(Part part, String path) {
        return settings.ports().http(part, path);
    }

    ShopClient client() {
        return new ShopClient(settings.ports());
    }

    /** Returns the URL at which {@code POST} registers a user. */
    public URI users() {
        return http(Part.USERS, "/users");
    }

    /** Returns the URL that lists sent mails. */
    public URI emails() {
        return http(Part.EMAILS, "/emails");
    }

    /** Passes each event from now on to {@code follower}, one at a time, on a separate thread. */
    void follow(Consumer<SeenEvent> follower) {
        keep("event feed", EventFeed.open(queues(), follower));
    }

    /** Connects at the first call. */
    synchronized QueueClient queues() {
        requireOpen();
        if (queues == null) queues = keep("queue client", QueueClient.open(broker, settings.kafka(), database));
        return queues;
    }

    /** Tells {@code listener} when a part stops and when it is back, until the demo closes. */
    synchronized void watch(Consumer<PartWatch.Change> listener) {
        requireOpen();
        var watch = keep("watch", new PartWatch(settings, database, broker, listener));
        keep("watch", new Repeating("demo-watch", PartWatch.INTERVAL, watch::look));
    }

    /** Lets customers use the shop, until the demo closes. */
    synchronized void startTraffic(Consumer<Traffic.Trouble> listener) {
        requireOpen();
        keep(
                "traffic",
                new Repeating("demo-traffic", Traffic.INTERVAL, new Traffic(client(), mailbox(), listener)::step));
    }

    /**
     * Lets {@code ./tidings} find the embedded servers, until the demo closes. The passwords of real servers are not
     * written, and no verb should reach such a server unasked.
     */
    synchronized void announceIn(Path checkout) {
        requireOpen();
        var variables = new TreeMap<String, String>();
        if (settings.embedsBroker()) variables.put("TIDINGS_BROKER_URI", broker().toString());
        if (settings.kafka() != null) variables.put("TIDINGS_BROKER_KAFKA_SERVERS", settings.kafka());
        if (settings.database() == null) {
            variables.put("TIDINGS_DATABASE_URL", database.jdbcUrl());
            variables.put("TIDINGS_DATABASE_USER", database.user());
            variables.put("TIDINGS_DATABASE_PASSWORD", database.password());
        }
        keep("announcement", Announcement.of(checkout, variables));
    }

    DemoSettings settings() {
        return settings;
    }

    URI broker() {
        if (broker == null) throw new IllegalStateException("the demo has no broker");
        return broker;
    }

    DatabaseAccess database() {
        return database;
    }

    Mailbox mailbox() {
        return running(Mailbox.class);
    }

    DemoConsole console() {
        return running(DemoConsole.class);
    }

    private synchronized <T> T running(Class<T> type) {
        return parts.stream()
                .map(Running::running)
                .filter(type::isInstance)
                .map(type::cast)
                .findAny()
                .orElseThrow(() -> new IllegalStateException("the demo does not run"));
    }

    /** Stops the parts in reverse order: the services before broker and database. Idempotent. */
    @Override
    public synchronized void close() {
        closed = true;
        while (!parts.isEmpty()) {
            var part = parts.pop();
            try {
                part.running().close();
            } catch (Exception e) {
                log.warn("{} did not stop cleanly", part.name(), e);
            }
        }
    }

    private synchronized <T extends AutoCloseable> T begin(Part part, Consumer<String> progress, Supplier<T> start) {
        requireOpen();
        progress.accept(part.label());
        return keep(part.label(), start.get());
    }

    private synchronized void requireOpen() {
        if (closed) throw new DemoException("The demo was stopped while it started.");
    }

    private synchronized <T extends AutoCloseable> T keep(String name, T running) {
        parts.push(new Running(name, running));
        return running;
    }

    private EmbeddedDatabase embeddedDatabase() {
        return EmbeddedDatabase.at(settings.databaseDirectory())
                .programs(settings.programs())
                .port(portOf(Part.DATABASE))
                .start();
    }

    private static DatabaseAccess accessTo(EmbeddedDatabase database) {
        return new DatabaseAccess(database.jdbcUrl(), database.user(), database.password());
    }

    private EmbeddedBroker embeddedBroker() {
        return EmbeddedBroker.at(settings.brokerDirectory())
                .port(portOf(Part.BROKER))
                .start();
    }

    private void begin(SideBySide services, ShopService service, Part part, Map<String, String> more) {
        var properties = new TreeMap<>(more);
        properties.put("server.port", String.valueOf(portOf(part)));
        properties.put("server.address", "127.0.0.1");
        properties.put("tidings.broker.type", settings.transport().toString());
        if (broker != null) properties.put("tidings.broker.uri", broker.toString());
        if (settings.kafka() != null) properties.put("spring.kafka.bootstrap-servers", settings.kafka());
        properties.put("tidings.database.url", database.jdbcUrl());
        properties.put("tidings.database.user", database.user());
        properties.put("tidings.database.password", database.password());
        properties.put("logging.register-shutdown-hook", "false"); // keeps logging until the demo has stopped
        services.begin(part, awaitFormer -> service.start(properties, awaitFormer));
    }

    private Map<String, String> mailSettings() {
        return Map.of(
                "email.smtp.host", "127.0.0.1",
                "email.smtp.port", String.valueOf(portOf(Part.SMTP)),
                "email.smtp.tls", "none",
                "email.smtp.username", "");
    }

    private void refuseTakenPorts() {
        var taken = new ArrayList<String>();
        for (var part : Part.values())
            if (isNeeded(part) && Ports.isTaken(portOf(part))) taken.add(portOf(part) + " (" + part.label() + ")");
        if (!taken.isEmpty())
            throw new DemoException("Already in use on 127.0.0.1: port " + String.join(", port ", taken)
                    + ". Another demo may be running: stop it and try again. If a killed demo left PostgreSQL running,"
                    + " start a demo in the same directory to stop it."
                    + (taken.getFirst().endsWith("(console)") ? " --console-port moves the console." : ""));
    }

    /**
     * Returns whether the port of the part must be free. An orphaned database may use its port, because the new
     * database stops it.
     */
    private boolean isNeeded(Part part) {
        return switch (part) {
            case BROKER -> settings.embedsBroker();
            case KAFKA, KAFKA_CONTROLLER -> settings.kafka() != null;
            case DATABASE ->
                settings.database() == null && !DemoState.of(settings).hasOrphanedDatabase();
            case CONSOLE -> linkPrinter != null;
            case PROMETHEUS, ALERTMANAGER -> observer != null;
            default -> true;
        };
    }

    /** Returns the addresses that the demo prints at its start. */
    List<Listener> listeners() {
        var listeners = new ArrayList<>(List.of(
                service(Part.USERS, "/users"),
                service(Part.EMAILS, "/emails?recipient=…"),
                service(Part.ORDERS, "/orders"),
                service(Part.INVENTORY, "/products"),
                service(Part.PAYMENTS, "/payments/…"),
                new Listener("gateway", http(Part.GATEWAY, "/books").toString(), "simulated; PUT /faults breaks it"),
                transport(),
                new Listener(
                        "database",
                        database.toString(),
                        settings.database() == null
                                ? "embedded, password " + database.password()
                                : "TIDINGS_DATABASE_URL"),
                new Listener("mail sink", "smtp://127.0.0.1:" + portOf(Part.SMTP), "keeps mails in memory"),
                new Listener("log", settings.log().toString(), "")));
        if (observer != null) {
            listeners.add(
                    new Listener("Prometheus", http(Part.PROMETHEUS, "/alerts").toString(), "metrics and alerts"));
            listeners.add(
                    new Listener("Alertmanager", http(Part.ALERTMANAGER, "").toString(), "notifies nobody"));
        }
        return listeners;
    }

    /** Shows the password of the embedded broker only. */
    private Listener transport() {
        if (settings.kafka() != null) return new Listener("Kafka", settings.kafka(), "one node, without a login");
        if (broker == null)
            return new Listener("queues", "schema " + PostgresBroker.DEFAULT_SCHEMA, "in the database; no broker");
        if (settings.embedsBroker()) return new Listener("broker", broker.toString(), "embedded");
        return new Listener("broker", broker.getScheme() + "://" + RabbitAddress.of(broker), "TIDINGS_BROKER_URI");
    }

    private Listener service(Part part, String path) {
        return new Listener(part.label(), settings.ports().http(part, "") + path, "OpenAPI: " + http(part, "/openapi"));
    }

    record Listener(String name, String address, String note) {}

    private record Running(String name, AutoCloseable running) {}
}
