package dev.tidings.cli;

import dev.tidings.cli.text.Nearest;
import dev.tidings.cli.text.Printable;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The error text for a wrong call, with suggestions for mistyped words. */
final class WrongCall {

    private WrongCall() {}

    static String text(ParameterException wrong) {
        var command = wrong.getCommandLine();
        if (wrong instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty())
            return unknown(command, unmatched.getUnmatched().getFirst());
        // This exact type means that a verb is missing behind this one.
        if (wrong.getClass() == ParameterException.class && !verbs(command).isEmpty())
            return "A verb is missing. Use one of: " + String.join(", ", verbs(command)) + ".";
        return String.valueOf(wrong.getMessage());
    }

    private static String unknown(CommandLine command, String word) {
        var shown = Printable.of(word);
        if (word.startsWith("-")) {
            var options = command.getCommandSpec().options().stream()
                    .map(OptionSpec::longestName)
                    .toList();
            return "Unknown option '" + shown + "'." + meant(withoutValue(word), options);
        }
        var verbs = verbs(command);
        if (verbs.isEmpty()) return misplaced(command, word, shown);
        var near = meant(word, verbs);
        return "Unknown verb '" + shown + "'."
                + (near.isEmpty() ? " Use one of: " + String.join(", ", verbs) + "." : near);
    }

    /** Explains an argument that picocli did not accept: its value is invalid, or it is one too many. */
    private static String misplaced(CommandLine command, String word, String shown) {
        for (var place : command.getCommandSpec().positionalParameters())
            for (var converter : place.converters())
                try {
                    converter.convert(word);
                } catch (Exception e) { // converters may throw anything
                    return Printable.of(String.valueOf(e.getMessage()));
                }
        return "Unexpected argument '" + shown + "'.";
    }

    private static String withoutValue(String option) {
        return option.split("=", 2)[0];
    }

    private static String meant(String word, Collection<String> known) {
        var near = Nearest.to(word, known);
        return near.isEmpty() ? "" : " Did you mean " + String.join(" or ", near) + "?";
    }

    private static List<String> verbs(CommandLine command) {
        return command.getHelp().subcommands().keySet().stream().sorted().collect(Collectors.toList());
    }
}
