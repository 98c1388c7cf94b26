package dev.tidings.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.operations.access.EnvironmentVariables;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * The demo of the checkout, for an operator who has named no server. The demo writes its variables to a file, and locks
 * the file while it runs. The lock ends with the process, so the file of a killed demo counts for nothing.
 */
public final class RunningDemo {

    public static final RunningDemo NONE = new RunningDemo(Map.of());

    private static final String FILE = ".tidings/running-demo";

    private static final Set<String> VERBS_WITHOUT_SERVERS = Set.of(
            "tidings", "tidings schema", "tidings completion", "tidings contracts diff", "tidings contracts docs");

    private final Map<String, String> variables;

    private RunningDemo(Map<String, String> variables) {
        this.variables = variables;
    }

    /**
     * Returns {@link #NONE} if no demo runs, or if the environment names any part of a server: an address of the
     * operator must never meet the other server of the demo.
     *
     * @param checkout null for the released tool
     */
    public static RunningDemo find(@Nullable String checkout, Map<String, String> environment) {
        if (checkout == null || new EnvironmentVariables(environment).namesAServer()) return NONE;
        try (var file = FileChannel.open(Path.of(checkout, FILE))) {
            if (!isLocked(file)) return NONE;
            var written = new Properties();
            written.load(Channels.newReader(file, UTF_8));
            var variables = new HashMap<String, String>();
            for (var name : written.stringPropertyNames()) variables.put(name, written.getProperty(name));
            return new RunningDemo(variables);
        } catch (IOException | IllegalArgumentException e) {
            return NONE; // the verb then asks for the variables
        }
    }

    private static boolean isLocked(FileChannel file) throws IOException {
        try (var lock = file.tryLock(0, Long.MAX_VALUE, true)) {
            return lock == null;
        } catch (OverlappingFileLockException byThisProcess) {
            return true;
        }
    }

    /** Returns the environment with the variables of the demo. */
    public Map<String, String> addTo(Map<String, String> environment) {
        var all = new HashMap<>(environment);
        all.putAll(variables);
        return all;
    }

    /** Makes each verb that uses a server say first that it is the demo's. */
    public CommandLine announceIn(CommandLine tool) {
        if (variables.isEmpty()) return tool;
        var run = tool.getExecutionStrategy();
        return tool.setExecutionStrategy(parsed -> {
            if (usesServers(parsed)) {
                tool.getErr().println("Using the " + servers() + " of the running demo.");
                tool.getErr().flush();
            }
            return run.execute(parsed);
        });
    }

    private static boolean usesServers(ParseResult parsed) {
        var verbs = parsed.asCommandLineList();
        var last = verbs.getLast().getCommandSpec();
        return verbs.stream().noneMatch(verb -> verb.isUsageHelpRequested() || verb.isVersionHelpRequested())
                && !VERBS_WITHOUT_SERVERS.contains(last.qualifiedName());
    }

    private String servers() {
        var names = new ArrayList<String>();
        if (variables.containsKey(EnvironmentVariables.DATABASE_URL)) names.add("database");
        if (!new EnvironmentVariables(variables).brokers().isEmpty()) names.add("broker");
        return String.join(" and the ", names);
    }
}
