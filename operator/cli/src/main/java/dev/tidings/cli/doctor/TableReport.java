package dev.tidings.cli.doctor;

import dev.tidings.cli.text.Printable;
import dev.tidings.operations.doctor.Diagnosis;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.doctor.Finding.Severity;
import dev.tidings.operations.doctor.Part;
import dev.tidings.operations.doctor.QueuePolicies;
import dev.tidings.operations.doctor.UnaskedServices;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** A diagnosis as a table. The errors come last, next to the prompt. */
final class TableReport {

    private static final int WIDEST_ABOUT = 40;
    private static final String GAP = "  ";

    private final Diagnosis diagnosis;
    private final boolean colours;

    TableReport(Diagnosis diagnosis, boolean colours) {
        this.diagnosis = diagnosis;
        this.colours = colours;
    }

    String text() {
        var rows = rows();
        int mark = rows.stream().mapToInt(row -> row.mark().length()).max().orElse(0);
        int about = Math.min(
                WIDEST_ABOUT,
                rows.stream().mapToInt(row -> row.about().length()).max().orElse(0));
        var lines = new ArrayList<String>();
        for (var row : rows) {
            lines.add(paint(row.style(), pad(row.mark(), mark)) + GAP + pad(row.about(), about) + GAP + row.what());
            if (!row.remedy().isEmpty())
                lines.add(" ".repeat(mark + about + 2 * GAP.length()) + paint(Style.faint, "→ " + row.remedy()));
        }
        lines.add("");
        lines.add(summary());
        return String.join(System.lineSeparator(), lines);
    }

    private List<Row> rows() {
        var parts = Stream.of(row("broker", diagnosis.broker()), row("database", diagnosis.database()));
        var seen = Stream.of(Severity.NOTE, Severity.WARNING, Severity.ERROR)
                .flatMap(severity -> diagnosis.of(severity).stream());
        return Stream.concat(parts, seen.map(TableReport::row)).toList();
    }

    private static Row row(String name, Part part) {
        return switch (part) {
            case Part.Seen seen -> new Row("ok", Style.fg_green, name, seen.address(), "");
            case Part.NotLookedAt not -> new Row("-", Style.faint, name, "not checked: " + not.why(), "");
            case Part.Unreachable not ->
                new Row("FAILED", Style.fg_red, name, not.address() + ": " + not.reason(), not.remedy());
        };
    }

    private static Row row(Finding finding) {
        return switch (finding.severity()) {
            case NOTE ->
                isSkipped(finding) ? new Row("-", Style.faint, finding) : new Row("ok", Style.fg_green, finding);
            case WARNING -> new Row("warning", Style.fg_yellow, finding);
            case ERROR -> new Row("ERROR", Style.fg_red, finding);
        };
    }

    private static boolean isSkipped(Finding note) {
        return note.code().equals(QueuePolicies.UNCHECKED) || note.code().equals(UnaskedServices.CODE);
    }

    private String summary() {
        long errors = diagnosis.of(Severity.ERROR).size();
        long warnings = diagnosis.of(Severity.WARNING).size();
        var found = errors + warnings == 0 ? "nothing found" : "errors: " + errors + ", warnings: " + warnings;
        if (!diagnosis.isComplete())
            return paint(Style.fg_red, "Some parts could not be checked. In the others: " + found + ".");
        var skipped = diagnosis.of(Severity.NOTE).stream()
                .filter(TableReport::isSkipped)
                .map(Finding::about)
                .collect(Collectors.joining(", "));
        if (errors + warnings == 0)
            return paint(Style.fg_green, "No problems found.")
                    + (skipped.isEmpty() ? "" : " Not checked: " + skipped + ".");
        return paint(errors > 0 ? Style.fg_red : Style.fg_yellow, "Found " + found + ".");
    }

    private String paint(IStyle style, String text) {
        return colours ? style.on() + text + style.off() : text;
    }

    private static String pad(String text, int width) {
        return text.length() >= width ? text : text + " ".repeat(width - text.length());
    }

    private record Row(String mark, IStyle style, String about, String what, String remedy) {

        /** Removes control characters, because brokers, databases and their users wrote parts of the texts. */
        Row {
            about = Printable.of(about);
            what = Printable.of(what);
            remedy = Printable.of(remedy);
        }

        Row(String mark, IStyle style, Finding finding) {
            this(
                    mark,
                    style,
                    finding.about(),
                    finding.what() + (finding.severity() == Severity.NOTE ? "" : " [" + finding.code() + "]"),
                    finding.remedy());
        }
    }
}
