package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.operations.doctor.Diagnosis;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.doctor.Part;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableReportTest {

    @Test
    void the_report_replaces_control_characters() {
        var nasty = new Finding(Finding.Severity.ERROR, "rows-held", "outbox\nof x", "reason \u001b[2J", "remedy");
        var diagnosis =
                new Diagnosis(Instant.EPOCH, new Part.NotLookedAt("why"), new Part.Seen("db:5432/x"), List.of(nasty));

        assertThat(new TableReport(diagnosis, false).text())
                .contains("ERROR  outbox?of x  reason ?[2J")
                .doesNotContain("\u001b");
        assertThat(new TableReport(diagnosis, true).text()).contains("\u001b[31mERROR\u001b[");
    }
}
