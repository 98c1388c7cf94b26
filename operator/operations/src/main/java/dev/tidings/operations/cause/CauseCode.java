package dev.tidings.operations.cause;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.deadletter.DeadLetter;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The short name of a cause, such as {@code 3fa9c1d2-77ab01ee}. The first half stands for queue, type, reason and
 * exception, and the second for the words of the error. The first half alone selects all texts.
 */
public final class CauseCode {

    /** The columns of {@code unhandled} that make the first half. */
    public static final String COLUMNS = "queue, type, reason, exception";

    private static final Pattern CODE = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{8})?");

    private CauseCode() {}

    public static String of(DeadLetter letter) {
        var failure = letter.failure();
        return of(
                Arrays.asList(letter.message().queue(), letter.message().type(), failure.reason(), failure.exception()),
                ErrorText.words(failure.detail()));
    }

    /** Returns the code of a row with the {@link #COLUMNS} and {@code detail}. */
    public static String of(ResultSet row) throws SQLException {
        return of(row, ErrorText.words(Objects.toString(row.getString("detail"), "")));
    }

    static String of(ResultSet row, List<String> words) throws SQLException {
        return of(
                Arrays.asList(
                        row.getString("queue"),
                        row.getString("type"),
                        row.getString("reason"),
                        row.getString("exception")),
                words);
    }

    private static String of(List<@Nullable String> kind, List<String> words) {
        return hash(kind.toString()) + "-" + hash(String.join(" ", words));
    }

    static String ofAllTexts(String code) {
        return code.substring(0, 8);
    }

    static void require(String code) {
        if (!CODE.matcher(code).matches())
            throw new IllegalArgumentException(
                    "A cause has a code such as 3fa9c1d2-77ab01ee. Copy it from the groups of dead letters.");
    }

    private static String hash(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 4);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
