package dev.tidings.internal.transaction;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The commands for the transaction that an SQL text may contain. This parses nothing: it takes each keyword at a place
 * where a command could begin, even in a literal. So it errs on one side only, and the database tells the truth.
 */
public record TransactionCommands(String sql, List<String> keywords) {
    private static final Pattern KEYWORD = Pattern.compile(
            "(?:^|[;\\r\\n]|\\*/)[ \\t\\f]*+(rollback|abort|savepoint|reset(?=\\s+all)|commit(?=\\s*(?:$|[;/-]|work|transaction|and\\s+(?:no|chain))))\\b");

    private static final String OWN = "savepoint " + OwnedTransaction.OWN_SAVEPOINT + ";";

    /** Returns null for all ordinary statements. */
    static @Nullable TransactionCommands in(String sql) {
        var text = sql.toLowerCase(Locale.ROOT);
        if (text.startsWith(OWN)) return null;
        if (text.startsWith("end")) return new TransactionCommands(sql, List.of("commit"));
        if (!(text.contains("rollback")
                || text.contains("abort")
                || text.contains("savepoint")
                || text.contains("reset")
                || text.contains("commit"))) return null;
        var keywords =
                KEYWORD.matcher(text).results().map(each -> each.group(1)).toList();
        return keywords.isEmpty() && !text.stripLeading().startsWith("release")
                ? null
                : new TransactionCommands(sql, keywords);
    }

    /** Returns whether SQL begins with these words, in any case. */
    public static boolean begins(String sql, String words) {
        return sql.stripLeading().regionMatches(true, 0, words, 0, words.length());
    }

    boolean beginWith(String keyword) {
        return keywords.indexOf(keyword) == 0;
    }

    boolean mayReset() {
        return keywords.contains("reset");
    }

    boolean mayRollBack() {
        return keywords.contains("rollback") || keywords.contains("abort");
    }
}
