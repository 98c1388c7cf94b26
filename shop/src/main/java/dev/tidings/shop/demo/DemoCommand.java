package dev.tidings.shop.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Command {@code demo}: runs all parts on this machine and shows their events. */
@Command(
        name = "demo",
        description = {
            "Starts an embedded broker, PostgreSQL, a mail server, a payment gateway and the services in one JVM.",
            "Prints a link to the console and the addresses, and shows the events live. It needs only a JDK and Maven.",
            "Ctrl-C stops the demo. Its data is kept for the next start."
        },
        mixinStandardHelpOptions = true,
        usageHelpWidth = 120,
        footer = {
            "",
            "Environment:",
            "  TIDINGS_BROKER_TYPE     the default of --transport",
            "  TIDINGS_BROKER_URI      uses this broker instead of the embedded one: amqp://user:password@host:5672",
            "  TIDINGS_DATABASE_URL    uses this database instead: jdbc:postgresql://host:5432/database,",
            "                          with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD",
            "  NO_COLOR                when set, no colours"
        })
public final class DemoCommand implements Callable<Integer> {

    /** Exit code if a check fails; see docs/reference/command-line.md. */
    private static final int NOT_SO = 3;

    private static final int HIGHEST_PORT = 65_535;

    /** The repository's root, which the launcher names. Without the launcher it is the working directory. */
    private static final Path CHECKOUT = Path.of(System.getProperty("tidings.checkout", ""));

    private static final Path RULES = CHECKOUT.resolve("ops/prometheus/rules.yml");

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(names = "--fresh", description = "Deletes the data of earlier demos before the start.")
    private boolean fresh;

    @Option(
            names = "--once",
            description = "Starts without data, registers users, places orders that succeed, lack stock, are declined,"
                    + " recover or are cancelled, checks the results and stops. The exit code is 0 if all checks"
                    + " hold, otherwise 3.")
    private boolean once;

    @Option(
            names = "--observe",
            description =
                    "Also starts Prometheus and Alertmanager, with the alerts of ops/prometheus/rules.yml. Install"
                            + " them first; on Debian: apt install prometheus prometheus-alertmanager.")
    private boolean observe;

    @Option(
            names = "--traffic",
            description = "Lets customers order every two seconds, with some trouble: retries, dead letters,"
                    + " compensations and a stuck saga. Shows the trouble instead of their events.")
    private boolean traffic;

    @Option(
            names = "--console-port",
            paramLabel = "<port>",
            description = "Port of the console; 0 for any free one; default ${DEFAULT-VALUE}.")
    private int consolePort = Part.CONSOLE.documentedPort();

    @Option(
            names = "--directory",
            paramLabel = "<path>",
            description = "Data directory of the embedded parts; default .tidings/demo in the repository, and"
                    + " .tidings/demo-postgres or .tidings/demo-kafka on those transports.")
    private @Nullable Path directory;

    @Option(
            names = "--transport",
            paramLabel = "<name>",
            defaultValue = "${env:TIDINGS_BROKER_TYPE:-rabbitmq}",
            description = "Place of the queues: rabbitmq for an AMQP broker, postgres for the database, or kafka for"
                    + " a node of Kafka, which is downloaded once; default ${DEFAULT-VALUE}.")
    private Transport transport = Transport.RABBITMQ;

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (once && observe)
            throw new DemoException(
                    "--once stops before the metrics show anything. Leave out either --observe or --once.");
        if (once && traffic)
            throw new DemoException("--once checks that nothing goes wrong. Leave out either --traffic or --once.");
        if (consolePort < 0 || consolePort > HIGHEST_PORT)
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--console-port must be a number from 0 to " + HIGHEST_PORT + ".");
        if (transport == Transport.KAFKA) DemoKafka.refuseAnotherCluster(System.getenv());
        var settings = DemoSettings.of(directory().toAbsolutePath().normalize(), System.getenv())
                .on(transport)
                .withPort(Part.CONSOLE, consolePort);
        var screen = Screen.of(spec.commandLine().getOut());
        return once ? runOnce(settings, screen) : follow(settings, screen);
    }

    /** Each transport has its own default, because waiting messages do not move between them. */
    private Path directory() {
        if (directory != null) return directory;
        return CHECKOUT.resolve(transport == Transport.RABBITMQ ? ".tidings/demo" : ".tidings/demo-" + transport);
    }

    /** Runs until a signal ends the process; a shutdown hook then stops the parts. */
    private int follow(DemoSettings settings, Screen screen) throws InterruptedException {
        if (fresh) wipe(settings);
        DemoLog.sendTo(settings.log());
        var demo = new Demo(settings);
        demo.serveConsole(screen::loginLink);
        if (observe) demo.observeWith(Observation.Programs.find(), RULES.toAbsolutePath());
        var started = new AtomicBoolean();
        Runtime.getRuntime().addShutdownHook(closing(demo, () -> {
            if (started.get()) screen.line("Stopped. The data is kept in " + settings.directory());
        }));
        demo.start(screen::starting);
        started.set(true);
        Shelves.fill(demo.client());
        announce(demo, screen);
        screen.loginLink(demo.console().loginLink());
        screen.listeners(demo.listeners());
        screen.invitation(demo, traffic);
        demo.follow(event -> {
            if (!Traffic.caused(event)) screen.event(event);
        });
        demo.watch(screen::change);
        if (traffic) demo.startTraffic(screen::trouble);
        new CountDownLatch(1).await();
        return CommandLine.ExitCode.OK;
    }

    /** The demo is useful without this, for example in a checkout that is read-only. */
    private static void announce(Demo demo, Screen screen) {
        try {
            demo.announceIn(CHECKOUT);
        } catch (DemoException e) {
            screen.line(String.valueOf(e.getMessage()));
        }
    }

    private int runOnce(DemoSettings configured, Screen screen) throws IOException, InterruptedException {
        var began = System.nanoTime();
        var settings = configured.in(Files.createTempDirectory("tidings-demo-"));
        DemoLog.sendTo(settings.log());
        var demo = new Demo(settings);
        Runtime.getRuntime().addShutdownHook(closing(demo, () -> {}));
        int exitCode;
        try (demo) {
            demo.start(screen::starting);
            var checks = Rehearsal.run(demo, screen::event);
            screen.checks(checks, Duration.ofNanos(System.nanoTime() - began));
            exitCode = exitCode(checks);
        } catch (DemoException e) {
            DemoState.delete(settings.directory()); // the message explains the failure
            throw e;
        }
        if (exitCode == CommandLine.ExitCode.OK) DemoState.delete(settings.directory());
        else screen.line("The log is " + settings.log());
        return exitCode;
    }

    static int exitCode(List<Screen.Check> checks) {
        return checks.stream().allMatch(Screen.Check::holds) ? CommandLine.ExitCode.OK : NOT_SO;
    }

    private static void wipe(DemoSettings settings) {
        if (settings.isOnRealParts())
            throw new DemoException("--fresh deletes only data of the embedded parts, but TIDINGS_BROKER_URI or"
                    + " TIDINGS_DATABASE_URL is set. Leave out --fresh, or unset the variables.");
        DemoState.of(settings).wipe();
    }

    private static Thread closing(Demo demo, Runnable after) {
        return new Thread(
                () -> {
                    demo.close();
                    after.run();
                },
                "demo-stop");
    }
}
