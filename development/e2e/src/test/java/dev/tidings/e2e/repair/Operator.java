package dev.tidings.e2e.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The command-line tool in a process of its own, with the JDBC URLs of several databases. */
public record Operator(List<String> databases, Map<String, String> variables) {

    public Operator(List<String> databases) {
        this(databases, Map.of());
    }

    Operator on(URI rabbitMq) {
        return new Operator(databases, Map.of("TIDINGS_BROKER_URI", rabbitMq.toString()));
    }

    record Run(int exitCode, String output) {}

    Process start(String arguments) throws IOException {
        var words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                tool().toString(),
                "dev.tidings.cli.Launcher"));
        words.addAll(List.of(arguments.split(" +", -1)));
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("TIDINGS_") || name.equals("JAVA_TOOL_OPTIONS"));
        for (int i = 0; i < databases.size(); i++)
            builder.environment().put("TIDINGS_DATABASE_URL" + (i == 0 ? "" : "_" + (i + 1)), databases.get(i));
        builder.environment().putAll(variables);
        return builder.start();
    }

    /** Returns the tool's jar, whose manifest names its libraries. */
    public static Path tool() throws IOException {
        try (var jars = Files.newDirectoryStream(Checkout.file("operator", "cli", "target"), "tidings-cli*.jar")) {
            for (var jar : jars) if (!jar.toString().matches(".*-(sources|javadoc|tests)\\.jar")) return jar;
        }
        throw new IOException("the tool is not packaged");
    }

    Run run(String arguments) throws IOException, InterruptedException {
        var process = start(arguments);
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        System.out.println("$ tidings " + arguments + "\n" + output);
        return new Run(process.waitFor(), output);
    }
}
