package dev.tidings.e2e.repository;

import static dev.tidings.fixtures.Checkout.ROOT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** An operator has the installed tool and no clone. So pages, errors and remedies name the script only for its own verbs. */
class ToolNameTest {

    private static final List<String> PLACES =
            List.of("README.md", "SECURITY.md", "docs", "ops", "examples", "library", "adapters", "spring", "operator");

    /** The texts about the script itself. Only the script finds the demo. */
    private static final Pattern ABOUT_THE_SCRIPT = Pattern.compile("docs/guide/shop\\.md|.*/(Tool|Help)\\.java");

    /** The name of the script without a verb, as in a sentence. */
    private static final String ALONE = "[`}]";

    @Test
    void pages_and_sources_name_the_script_only_for_verbs_that_need_the_clone() throws IOException {
        var misuse =
                Pattern.compile("(?<![\\w.])\\./tidings(?!" + ALONE + "|\\s+(help|" + verbsOfTheScript() + ")\\b).*");
        var found = new ArrayList<String>();
        for (var place : PLACES)
            for (var file : texts(ROOT.resolve(place))) {
                var name = ROOT.relativize(file).toString();
                if (ABOUT_THE_SCRIPT.matcher(name).matches()) continue;
                misuse.matcher(Files.readString(file, ISO_8859_1))
                        .results()
                        .forEach(use -> found.add(name + ": " + use.group()));
            }

        assertThat(found)
                .as("write tidings, or in the tool's code Tool.COMMAND")
                .isEmpty();
    }

    private static String verbsOfTheScript() throws IOException {
        var script = Files.readString(Checkout.file("tidings"));
        return script.split("readonly VERBS='", 2)[1]
                .split("'", 2)[0]
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .collect(joining("|"));
    }

    private static List<Path> texts(Path path) throws IOException {
        var name = path.getFileName().toString();
        if (!Files.isDirectory(path))
            return name.matches(".*\\.(md|java|kt|jte|js|sql|ya?ml|json|properties)") ? List.of(path) : List.of();
        if (name.matches("target|build|node_modules|\\..*") || path.endsWith("src/test")) return List.of();
        var texts = new ArrayList<Path>();
        try (var children = Files.newDirectoryStream(path)) {
            for (var child : children) texts.addAll(texts(child));
        }
        return texts;
    }
}
