package dev.tidings.cli;

import dev.tidings.fixtures.GeneratedTable;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Generates the reference of the verbs from their help. */
class VerbReferenceTest {

    private final GeneratedTable table = new GeneratedTable("Verb", "Effect");

    @Test
    void the_reference_lists_every_verb() throws IOException {
        addVerbsOf(Launcher.commandLine(Map.of()), "");

        table.verify("command-line.md");
    }

    private void addVerbsOf(CommandLine parent, String prefix) {
        parent.getSubcommands().forEach((name, verb) -> {
            var help = verb.getCommandSpec().usageMessage();
            if (help.hidden() || name.equals("help")) return;
            if (verb.getSubcommands().keySet().stream().allMatch("help"::equals))
                table.row(
                        "`" + prefix + name + "`",
                        String.join(" ", help.description()).replaceFirst("\\. .*", "."));
            else addVerbsOf(verb, prefix + name + " ");
        });
    }
}
