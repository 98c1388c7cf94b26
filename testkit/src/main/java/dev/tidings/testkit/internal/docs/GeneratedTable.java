package dev.tidings.testkit.internal.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The table between the comments {@code generated} and {@code end} on a page of the reference. */
public final class GeneratedTable {

    private static final Pattern BLOCK = Pattern.compile("(?s)(<!-- generated: \\S+ -->\\n).*?(<!-- end -->)");

    private final StringBuilder table = new StringBuilder();

    public GeneratedTable(String... columns) {
        row(columns);
        table.append("|---".repeat(columns.length)).append("|\n");
    }

    public void row(String... cells) {
        for (var cell : cells)
            table.append("| ").append(cell.replace("|", "\\|")).append(' ');
        table.append("|\n");
    }

    /**
     * Compares this table with a page. Call it from the directory of a module.
     *
     * @throws AssertionError if they differ, with the command that updates the page
     */
    public void verify(String page) throws IOException {
        var file = Path.of("..", "docs", "reference", page).toRealPath();
        var text = Files.readString(file);
        var block = BLOCK.matcher(text);
        if (!block.find()) throw new AssertionError(file + " has no generated table");
        var current = block.replaceFirst("$1\n" + Matcher.quoteReplacement(table.toString()) + "\n$2");
        if (current.equals(text)) return;
        var update = Files.writeString(Path.of("target", page).toAbsolutePath(), current);
        throw new AssertionError("The reference is stale. Update it: cp " + update + " " + file);
    }
}
