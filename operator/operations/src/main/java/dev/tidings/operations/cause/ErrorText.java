package dev.tidings.operations.cause;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The words of an error's text without its values. Two failures with the same words have the same cause. */
final class ErrorText {

    private static final String VALUE = "*";

    /** A quotation with a second word in lower case is a sentence, such as the answer of a server, and stays. */
    private static final Pattern SENTENCE = Pattern.compile(" \\p{Ll}");

    private static final Pattern STATUS = Pattern.compile("[1-5]\\d\\d");
    private static final Pattern BEFORE_STATUS =
            Pattern.compile("http(/[\\d.]+)?|smtp|.*status(_?code)?|code|error|response|returned|answered|responded");
    private static final Pattern LEADING_STATUS = Pattern.compile("\\[?([1-5]\\d\\d)(]| ?:|$)");
    private static final Set<String> FILLERS = Set.of("with", "is", "was", "of");

    /** After these words, a quotation names the error, as in {@code "error":"mailbox_full"}. */
    private static final Set<String> BEFORE_NAME = Set.of(
            "error", "reason", "status", "code", "errorcode", "constraint", "column", "relation", "invoke", "because");

    /** The place at which a long text was cut depends on the lengths of its values. So only its start counts. */
    private static final int WORDS_OF_A_CUT_TEXT = 20;

    private ErrorText() {}

    /** Sorts the words, because Bean Validation lists its violations in any order. */
    static List<String> words(String error) {
        int row = error.indexOf("Failing row contains"); // PostgreSQL does not quote these values
        var text = row < 0 ? error : error.substring(0, row);
        var words = new ArrayList<String>();
        var leading = LEADING_STATUS.matcher(text);
        if (leading.lookingAt()) words.add(leading.group(1));
        var before = "";
        for (var token : tokens(text)) {
            var word = isValue(token) && !isStatus(before, token) ? VALUE : token;
            boolean continuesList =
                    word.equals(VALUE) && !words.isEmpty() && words.getLast().equals(VALUE);
            if (!continuesList) words.add(word);
            if (!FILLERS.contains(token)) before = token;
        }
        var counted = text.endsWith("…") ? words.subList(0, Math.min(words.size(), WORDS_OF_A_CUT_TEXT)) : words;
        counted.sort(null);
        return counted;
    }

    /** Splits the text without a pattern, because a page does this for ten thousand texts. */
    private static List<String> tokens(String text) {
        var tokens = new ArrayList<String>();
        int at = 0;
        while (at < text.length()) {
            if (text.charAt(at) == ' ') {
                at++;
                continue;
            }
            if (text.startsWith(VALUE, at)) tokens.add(VALUE); // the service has hidden a value
            int end = Character.isLetter(text.charAt(at)) ? at : endOfQuotedValue(text, at);
            if (end > at && (tokens.isEmpty() || !BEFORE_NAME.contains(tokens.getLast()))) tokens.add(VALUE);
            else if (text.startsWith("://", at)) {
                end = endOfHost(text, at + 3);
                tokens.add(text.substring(at + 3, end));
            } else if (text.startsWith("\\u00", at)) end = at + 6; // an escaped line end or tab
            else {
                end = endOfWord(text, at);
                if (end > at) tokens.add(text.substring(at, end).toLowerCase(Locale.ROOT));
            }
            at = Math.max(end, at + 1);
        }
        return tokens;
    }

    private static int endOfQuotedValue(String text, int start) {
        int kind = "\"'`“‘«(".indexOf(text.charAt(start));
        if (kind < 0) return start;
        char previous = start == 0 ? ' ' : text.charAt(start - 1);
        // Jackson names a field as in Order["price"], and the host of a URL names a service.
        if ((previous == '[' && start > 1 && Character.isLetter(text.charAt(start - 2)))
                || text.startsWith("http", start + 1)) return start;
        // PostgreSQL writes a value as in "Key (name)=(Ada)".
        if (text.charAt(start) == '(' ? previous != '=' : Character.isLetterOrDigit(previous)) return start;
        int close = text.indexOf("\"'`”’»)".charAt(kind), start + 1);
        if (close < 0 || text.startsWith("{", start + 1)) return start;
        boolean isJsonName = (previous == '{' || previous == ',') && text.startsWith(":", close + 1);
        return isJsonName || SENTENCE.matcher(text).region(start, close).find() ? start : close + 1;
    }

    private static int endOfHost(String text, int start) {
        int end = start;
        while (end < text.length() && "/:\" ".indexOf(text.charAt(end)) < 0) end++;
        return end;
    }

    private static int endOfWord(String text, int start) {
        if (isUnspaced(text.charAt(start))) return start + 1;
        int end = start;
        for (int i = start; i < text.length() && !isUnspaced(text.charAt(i)); i++) {
            if (Character.isLetterOrDigit(text.charAt(i))) end = i + 1;
            else if ("-_.@+/%$".indexOf(text.charAt(i)) < 0) break;
        }
        return end;
    }

    /** Chinese and Japanese have no spaces, so each character counts as a word. */
    private static boolean isUnspaced(char character) {
        return character >= 0x3040 && character <= 0x9FFF;
    }

    private static boolean isValue(String token) {
        if (token.equals(VALUE)) return true;
        if (token.startsWith("$.")) return false; // the path of a field
        for (int i = 0; i < token.length(); i++)
            if (Character.isDigit(token.charAt(i)) || token.charAt(i) == '@') return true;
        return token.startsWith("/") || endsInHexadecimal(token);
    }

    /** A short random id may happen to have no digit, as in {@code ord-beef}. */
    private static boolean endsInHexadecimal(String token) {
        int start = token.length();
        while (start > 0 && token.charAt(start - 1) >= 'a' && token.charAt(start - 1) <= 'f') start--;
        return start == 0
                ? token.length() >= 8
                : token.length() - start >= 4 && "-_".indexOf(token.charAt(start - 1)) >= 0;
    }

    private static boolean isStatus(String before, String token) {
        return before.equals("sqlstate")
                || (token.length() == 3
                        && Character.isDigit(token.charAt(0))
                        && STATUS.matcher(token).matches()
                        && BEFORE_STATUS.matcher(before).matches());
    }
}
