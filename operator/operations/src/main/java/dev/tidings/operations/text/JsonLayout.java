package dev.tidings.operations.text;

/**
 * Indentation of JSON that changes only white space. A tree would hide a duplicate key, and rewrite numbers and
 * escapes: often the very reason why a message has failed.
 */
public final class JsonLayout {

    private static final String SPACE = " \t\r\n";

    private final String json;
    private final StringBuilder shown = new StringBuilder();
    private final StringBuilder open = new StringBuilder();
    private int depth;

    private JsonLayout(String json) {
        this.json = json;
    }

    /** @param json one well-formed value */
    public static String indented(String json) {
        var layout = new JsonLayout(json);
        for (int at = 0; at < json.length(); ) at = layout.append(at);
        return layout.shown.toString();
    }

    /**
     * Indents a text if it is JSON. Another text stays as it is, and so does JSON whose deep nesting would make it
     * longer than {@code longest} characters.
     */
    public static String readable(String text, int longest) {
        var json = text.startsWith("\uFEFF") ? text.substring(1) : text;
        if (!JsonSyntax.isJson(json)) return text;
        var layout = new JsonLayout(json);
        for (int at = 0; at < json.length(); at = layout.append(at)) if (layout.shown.length() > longest) return text;
        return layout.shown.toString();
    }

    /** Appends a string, or one other character. Returns the index after it. */
    private int append(int at) {
        char c = json.charAt(at);
        if (c == '"') return appendString(at);
        if (SPACE.indexOf(c) >= 0) return at + 1;
        switch (c) {
            case '{', '[' -> {
                int next = afterSpace(at + 1);
                if (json.charAt(next) == '}' || json.charAt(next) == ']') {
                    shown.append(c).append(' ').append(json.charAt(next));
                    return next + 1;
                }
                open.append(c);
                if (c == '{') depth++;
                shown.append(c).append(gap());
            }
            case '}', ']' -> {
                if (c == '}') depth--;
                shown.append(gap()).append(c);
                open.setLength(open.length() - 1);
            }
            case ',' -> shown.append(c).append(gap());
            case ':' -> shown.append(" : ");
            default -> shown.append(c);
        }
        return at + 1;
    }

    private int appendString(int quote) {
        int at = quote + 1;
        while (json.charAt(at) != '"') at += json.charAt(at) == '\\' ? 2 : 1;
        shown.append(json, quote, at + 1);
        return at + 1;
    }

    private int afterSpace(int from) {
        int at = from;
        while (SPACE.indexOf(json.charAt(at)) >= 0) at++;
        return at;
    }

    /** Each member of an object has its own line. The elements of an array share one. */
    private String gap() {
        return open.charAt(open.length() - 1) == '{' ? "\n" + "  ".repeat(depth) : " ";
    }
}
