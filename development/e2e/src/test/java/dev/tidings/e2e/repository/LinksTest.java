package dev.tidings.e2e.repository;

import static dev.tidings.fixtures.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links in pages, and pages that code, error messages and alerts name. */
class LinksTest {

    private static final Pattern NO_SOURCE =
            Pattern.compile("\\.(git|tidings|gradle)|target|build|node_modules|.*-results");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(?:#([^)]*))?\\)");
    private static final Pattern NAMED_PAGE = Pattern.compile("\\b(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    @Test
    void each_link_leads_to_a_file_and_its_heading() throws IOException {
        var dead = new ArrayList<String>();
        for (var page : files(ROOT, ".*\\.md"))
            for (var link : matches(LINK, page))
                if (!exists(link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)), link.group(2)))
                    dead.add(page + " " + link.group());

        assertThat(dead).isEmpty();
    }

    @Test
    void each_page_that_the_code_names_exists() throws IOException {
        var dead = new ArrayList<String>();
        for (var source : files(ROOT, "[^.]+|.*\\.(java|jte|sql|sh|ya?ml|xml|json)"))
            for (var name : matches(NAMED_PAGE, source))
                if (!exists(ROOT.resolve(name.group(1)), name.group(2))) dead.add(source + " " + name.group());

        assertThat(dead).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"guide", "operations", "reference"})
    void the_contents_list_each_page_of_the_manual(String part) throws IOException {
        var contents = ROOT.resolve("docs/README.md");

        assertThat(matches(LINK, contents))
                .map(link -> contents.resolveSibling(link.group(1)))
                .containsAll(files(contents.resolveSibling(part), ".*\\.md"));
    }

    private static boolean exists(Path file, @Nullable String anchor) throws IOException {
        return Files.exists(file)
                && (anchor == null
                        || matches(HEADING, file).stream()
                                .anyMatch(heading -> anchorOf(heading).equals(anchor)));
    }

    private static String anchorOf(MatchResult heading) {
        return heading.group(1)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\w -]", "")
                .replace(' ', '-');
    }

    /** Some samples of the tests are not UTF-8. */
    private static List<MatchResult> matches(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                .results()
                .toList();
    }

    private static List<Path> files(Path directory, String names) throws IOException {
        var found = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(directory)) {
            for (var entry : entries) {
                var name = entry.getFileName().toString();
                if (NO_SOURCE.matcher(name).matches()) continue;
                if (Files.isDirectory(entry)) found.addAll(files(entry, names));
                else if (name.matches(names)) found.add(entry);
            }
        }
        return found;
    }
}
