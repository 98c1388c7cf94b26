package dev.tidings.e2e.trouble;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.GeneratedTable;
import dev.tidings.internal.trouble.TroubleKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No entry of the catalogue is missing from the walk, the alerts or the documentation. */
class CatalogueTest {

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
        var table = new GeneratedTable("Code, and detail of the health", "Trouble", "Alert");
        for (var kind : TroubleKind.values())
            table.row(
                    "`%s`, `%s`".formatted(kind.code(), kind.healthKey()),
                    "%s (%s)".formatted(kind.title(), kind.severity().name().toLowerCase(Locale.ROOT)),
                    "[%s](../operations/on-call.md#%s)"
                            .formatted(kind.alert(), kind.alert().toLowerCase(Locale.ROOT)));

        table.verify("troubles.md");
    }
}
