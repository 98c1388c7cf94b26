package dev.tidings.cli.console;

import dev.tidings.cli.access.Databases;
import dev.tidings.cli.access.Exit;
import dev.tidings.console.standalone.StandaloneConsole;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Role;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.services.NamedServers;
import dev.tidings.operations.services.Services;
import java.io.Console;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "console",
        description = {
            "Serves the web console and its JSON API, until Ctrl-C.",
            "On a terminal, it prints a link that logs you in once."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL    jdbc:postgresql://host:5432/database,",
            "                          with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD",
            "  TIDINGS_DATABASE_URL_2  a second database, with ..._USER_2 and ..._PASSWORD_2; and so on",
            "  TIDINGS_BROKER_URI      amqp://user:password@host:5672/vhost, for the depths of queues",
            "  TIDINGS_CONSOLE_TOKEN   lets scripts call the API with Authorization: Bearer TOKEN",
            "",
            "Queues in PostgreSQL need no TIDINGS_BROKER_URI. If they have a separate database, set",
            "TIDINGS_BROKER_POSTGRES_URL, with ..._USERNAME and ..._PASSWORD.",
            "",
            "For Kafka, set TIDINGS_BROKER_KAFKA_SERVERS to host:9092 instead. ..._CONFIG names a file of",
            "client properties for TLS and SASL, and ..._PREFIX the services' prefix of topics.",
            "",
            "More: docs/operations/console.md"
        })
public final class ConsoleCommand implements Callable<Integer> {

    private static final String TOKEN = "TIDINGS_CONSOLE_TOKEN";

    private final Map<String, String> environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(names = "--port", paramLabel = "PORT", description = "0 takes a free one. Default: ${DEFAULT-VALUE}.")
    private int port = StandaloneConsole.DEFAULT_PORT;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "Address to listen on. Default: loopback. Any other needs --public-url.")
    private @Nullable String host;

    @Option(
            names = "--public-url",
            paramLabel = "URL",
            description = "Address that browsers use, for example https://ops.example.org/tidings/ behind a proxy.")
    private @Nullable String publicUrl;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "viewer, reader (also sees bodies) or operator (also changes things), for the printed links"
                    + " and the token. Default: operator.")
    private Role role = Role.OPERATOR;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Your name in the audit trail. Default: the user of this process.")
    private @Nullable String name;

    @Option(
            names = "--schema",
            paramLabel = "NAME",
            description = "Schema to show. Repeatable. Default: all schemas with the tables of Tidings.")
    private List<String> schemas = new ArrayList<>();

    @Option(names = "--link", description = "Print login links also into a file or a log. Default: only on a terminal.")
    private boolean wantsLinks;

    @Option(
            names = "--no-link",
            description = "Print no login links, even on a terminal. The API creates them instead.")
    private boolean printsNoLink;

    @Option(
            names = "--share-logins",
            description = "Keep links and sessions in the database, for several consoles behind one address. They need"
                    + " the same --public-url and TIDINGS_CONSOLE_TOKEN.")
    private boolean sharesLogins;

    public ConsoleCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        // The other verbs keep all logs off the terminal. A server has no other place for its errors.
        for (var module : List.of("console", "operations"))
            System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log.dev.tidings." + module, "warn");
        try (var console = start()) {
            if (printsLinks()) printLink(console.loginLink());
            else print("The console runs at " + console.address());
            print("Ctrl-C stops it.");
            serve(console);
            return Exit.DONE;
        } catch (UnreachableException e) {
            return failed(e.address() + ": " + e.reason(), e.remedy());
        } catch (Refusal e) {
            return failed(e.reason(), e.remedy());
        } catch (IOException e) {
            return failed(
                    "The console cannot listen on port " + port + ": " + e.getMessage(),
                    "Choose another --port or --host. The demo has a console on port 3000.");
        }
    }

    /** Whoever reads a link can log in, so it stays out of files and logs. */
    private boolean printsLinks() {
        boolean isTerminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        return !printsNoLink && (wantsLinks || isTerminal);
    }

    private StandaloneConsole start() throws UnreachableException, IOException {
        if (!printsLinks() && variable(TOKEN) == null)
            throw wrong((!printsNoLink
                            ? "This is not a terminal, so no login link is printed. Add --link to print it anyway, or set "
                            : "With --no-link, nobody could log in. Set ")
                    + TOKEN + ", which creates links through the API.");
        var listening = listening();
        var address = publicAddress();
        var builder = StandaloneConsole.on(services())
                .host(listening)
                .port(port)
                .publicAddress(address)
                .role(role)
                .token(variable(TOKEN));
        if (sharesLogins) builder.shareLogins();
        if (name != null) builder.name(name);
        if (printsLinks()) builder.printLinks(this::printLink);
        try {
            return builder.start();
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** Returns when the thread is interrupted. A signal ends the process instead, after the hook has run. */
    private static void serve(StandaloneConsole console) {
        var hook = new Thread(console::close, "tidings-console-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException stop) {
            Runtime.getRuntime().removeShutdownHook(hook);
        }
    }

    private Services services() throws UnreachableException {
        var services = new Databases(environment, spec.commandLine()).addTo(Services.builder(), schemas);
        var brokers = new EnvironmentVariables(environment).brokers();
        if (brokers.size() > 1) throw wrong("Set only one of " + String.join(" and ", brokers) + ".");
        return new NamedServers(environment).addBroker(services).build();
    }

    private InetAddress listening() {
        try {
            return host == null ? InetAddress.getLoopbackAddress() : InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw wrong("--host: " + host + " is no known address.");
        }
    }

    private @Nullable URI publicAddress() {
        try {
            return publicUrl == null ? null : new URI(publicUrl);
        } catch (URISyntaxException e) { // its message repeats the URL, perhaps with a password
            throw wrong("--public-url must be http(s)://host:port/prefix/.");
        }
    }

    private @Nullable String variable(String key) {
        var value = environment.get(key);
        return value == null || value.isBlank() ? null : value;
    }

    private void printLink(URI link) {
        print("Log in as " + role.word() + " (works once, within an hour): " + link);
    }

    private void print(String line) {
        var out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }

    private int failed(String reason, String remedy) {
        var err = spec.commandLine().getErr();
        err.println(reason);
        err.println("→ " + remedy);
        return Exit.FAILED;
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
