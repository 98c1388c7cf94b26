package dev.tidings.cli;

import dev.tidings.cli.access.Exit;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The parts of the help that all verbs share. */
final class Help {

    private Help() {}

    /** Adds the exit codes to each verb, and the footer of a verb such as {@code dlq} to the verbs behind it. */
    static void complete(CommandLine command) {
        var usage = command.getCommandSpec().usageMessage();
        usage.commandListHeading("%nVerbs:%n")
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(Exit.meanings());
        var parent = command.getParent();
        if (parent == null || parent.getParent() == null) acceptWord(command.getCommandSpec());
        else addFooter(command, parent.getCommandSpec().usageMessage().footer());
        command.getSubcommands().values().forEach(Help::complete);
    }

    /** Lists the verbs that the script of a checkout runs itself, so that help and suggestions know them. */
    static void addCheckoutVerbs(CommandLine tool, String verbs) {
        if (verbs.isBlank()) return;
        verbs.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(line -> {
            var name = line.split("\\s", 2)[0];
            var verb = CommandSpec.create().mixinStandardHelpOptions(true);
            verb.usageMessage()
                    .customSynopsis("./tidings " + name + " [options]")
                    .description(line.substring(name.length()).strip(), "More: ./tidings " + name + " --help");
            tool.addSubcommand(name, verb);
        });
        addFooter(
                tool,
                "  TIDINGS_JAVA_HOME      a JDK of 25 or newer. Default: JAVA_HOME, else the newest JDK found",
                "  TIDINGS_JAVA_OPTIONS   more JVM options for all verbs except test, for example -Xmx2g",
                "",
                "If no variable names a broker or a database, the verbs use those of ./tidings demo while it runs.");
    }

    /**
     * Reads {@code help dlq list} and {@code dlq help list} as {@code dlq list --help}. Behind a second verb, the word
     * is a value, such as the name of a queue.
     */
    private static void acceptWord(CommandSpec command) {
        command.preprocessor((arguments, spec, argument, info) -> {
            // The top of this stack is the next argument.
            while (!arguments.isEmpty() && arguments.peek().equals("help")) {
                arguments.pop();
                // An option or "--" could take --help as a value, and the verb would run.
                arguments.removeIf(word -> word.startsWith("-"));
                arguments.addFirst("--help");
            }
            return false;
        });
    }

    private static void addFooter(CommandLine command, String... lines) {
        var usage = command.getCommandSpec().usageMessage();
        usage.footer(Stream.concat(Stream.of(usage.footer()), Stream.of(lines)).toArray(String[]::new));
    }
}
