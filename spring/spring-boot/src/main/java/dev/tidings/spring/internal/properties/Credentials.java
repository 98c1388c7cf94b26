package dev.tidings.spring.internal.properties;

import java.util.regex.Pattern;

/**
 * User and password in AMQP URIs, and passwords in JDBC URLs. They are found by their place, never by their value:
 * stars instead of a name that a reader can guess would tell the password.
 */
public final class Credentials {

    /** Greedy up to the last @, because a password may contain an unescaped one. */
    private static final Pattern USER_INFO = Pattern.compile("(amqps?://)\\S*@", Pattern.CASE_INSENSITIVE);

    private static final Pattern PARAMETER =
            Pattern.compile("([?&](?:ssl)?password=)[^&\\s]+", Pattern.CASE_INSENSITIVE);

    private Credentials() {}

    public static String hiddenIn(String text) {
        return PARAMETER
                .matcher(USER_INFO.matcher(text).replaceAll("$1******@"))
                .replaceAll("$1******");
    }
}
