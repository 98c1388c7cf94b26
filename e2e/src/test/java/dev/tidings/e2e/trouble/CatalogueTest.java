package dev.tidings.e2e.trouble;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.trouble.TroubleKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No entry of the catalogue is missing from the walk, the alerts or the documentation. */
class CatalogueTest {

    private static final Path OPERATIONS = Path.of("..", "docs", "operations");

    @Test
    void each_entry_has_a_case_in_the_walk() {
        assertThat(Case.all().keySet()).containsExactlyInAnyOrder(TroubleKind.values());
    }

    @Test
    void the_rules_have_the_alerts_of_the_catalogue_and_no_others() throws IOException {
        var alerts = Pattern.compile("alert: (\\w+)")
                .matcher(Files.readString(Timeline.RULES))
                .results()
                .map(found -> found.group(1));

        assertThat(alerts)
                .containsExactlyInAnyOrderElementsOf(Stream.of(TroubleKind.values())
                        .map(TroubleKind::alert)
                        .distinct()
                        .toList());
    }

    @Test
    void the_page_of_troubles_has_a_row_for_each_entry() throws IOException {
        var rows = Files.readAllLines(OPERATIONS.resolve("troubles.md")).stream()
                .filter(line -> line.contains("](on-call.md#"));

        assertThat(rows)
                .containsExactlyElementsOf(
                        Stream.of(TroubleKind.values()).map(CatalogueTest::row).toList());
    }

    private static String row(TroubleKind kind) {
        return "| `%s` | %s | %s | `%s` | [%s](on-call.md#%s) | %s |"
                .formatted(
                        kind.code(),
                        kind.title(),
                        kind.severity().name().toLowerCase(Locale.ROOT),
                        kind.healthKey(),
                        kind.alert(),
                        kind.alert().toLowerCase(Locale.ROOT),
                        kind.whyUnseenInConsole() == null
                                ? "`" + kind.page("service", "name").replaceAll("\\?.*", "") + "`"
                                : "none");
    }

    @Test
    void the_page_of_the_doctor_explains_each_finding() throws IOException {
        var page = Files.readString(OPERATIONS.resolve("doctor.md"));

        assertThat(TroubleKind.values())
                .allSatisfy(kind -> assertThat(page).contains("\n| `" + kind.findingCode() + "` |"));
    }
}
