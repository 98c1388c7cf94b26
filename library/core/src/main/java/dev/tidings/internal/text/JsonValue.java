package dev.tidings.internal.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;

/**
 * The place of a value in a JSON text. The search accepts any text, because a dead letter may be malformed.
 *
 * @param parent the path of the object or list around it, such as {@code .data.lines[2]}
 * @param member its name in an object; its index in brackets in a list
 * @param end exclusive
 * @param text of a string or a number; empty for any other value
 */
public record JsonValue(String parent, String member, int start, int end, String text) {

    /** Values with a longer path are not searched, so that deep nesting cannot fill the memory. */
    private static final int LONGEST_PATH = 1_000;

    private static final String BETWEEN_VALUES = "{}[]\",: \t\r\n";

    /** Returns all values but null, in the order in which they begin. */
    public static List<JsonValue> allIn(String json) {
        return new Search(json).all();
    }

    public String path() {
        return parent + "." + member;
    }

    /** An object or a list that has not ended yet. */
    private static final class Open {

        private final JsonValue begun;
        private final String path;
        private final boolean isList;
        private int elements;

        Open(JsonValue begun, boolean isList) {
            this.begun = begun;
            this.path = begun.path();
            this.isList = isList;
        }
    }

    private static final class Search {

        private final String json;
        private final List<JsonValue> found = new ArrayList<>();
        private final Deque<Open> open = new ArrayDeque<>();
        private String name = "";
        private int at;

        Search(String json) {
            this.json = json;
        }

        List<JsonValue> all() {
            while (at < json.length() && (open.isEmpty() || open.getFirst().path.length() <= LONGEST_PATH)) next();
            while (!open.isEmpty()) close();
            found.sort(Comparator.comparingInt(JsonValue::start));
            return found;
        }

        private void next() {
            int start = at;
            char c = json.charAt(at++);
            if (c == '{' || c == '[') open.push(new Open(value(start, ""), c == '['));
            else if (c == '}' || c == ']') close();
            else if (c == '"') string(start);
            else if (BETWEEN_VALUES.indexOf(c) < 0) literal(start);
        }

        private JsonValue value(int start, String text) {
            var around = open.peek();
            var member = around != null && around.isList ? "[" + around.elements++ + "]" : name;
            name = "";
            return new JsonValue(around == null ? "" : around.path, member, start, at, text);
        }

        private void close() {
            var ended = open.poll();
            if (ended != null)
                found.add(new JsonValue(ended.begun.parent(), ended.begun.member(), ended.begun.start(), at, ""));
        }

        private void literal(int start) {
            while (at < json.length() && BETWEEN_VALUES.indexOf(json.charAt(at)) < 0) at++;
            var text = json.substring(start, at);
            var value = value(start, text.equals("true") || text.equals("false") ? "" : text);
            if (!text.equals("null")) found.add(value);
        }

        private void string(int start) {
            var text = new StringBuilder();
            while (at < json.length()) {
                char c = json.charAt(at++);
                if (c == '"') break;
                text.append(c == '\\' && at < json.length() ? escaped() : c);
            }
            int next = at;
            while (next < json.length() && Character.isWhitespace(json.charAt(next))) next++;
            if (json.startsWith(":", next)) name = text.toString();
            else found.add(value(start, text.toString()));
        }

        private char escaped() {
            char c = json.charAt(at++);
            int control = "bfnrt".indexOf(c);
            if (control >= 0) return "\b\f\n\r\t".charAt(control);
            if (c != 'u' || json.length() < at + 4) return c;
            var digits = json.substring(at, at + 4);
            if (!digits.chars().allMatch(HexFormat::isHexDigit)) return c;
            at += 4;
            return (char) HexFormat.fromHexDigits(digits);
        }
    }
}
