package dev.tidings.operations.failed;

import java.util.regex.Pattern;

/** The key of a row in the outbox, written as {@code 12-4711}. */
public record OutboxKey(int lane, long number) {

    private static final Pattern KEY = Pattern.compile("(\\d{1,4})-(\\d{1,18})");

    /** @throws IllegalArgumentException if the text is no key */
    public static OutboxKey parse(String text) {
        var key = KEY.matcher(text);
        if (!key.matches()) throw new IllegalArgumentException("A row of the outbox has a key such as 12-4711.");
        return new OutboxKey(Integer.parseInt(key.group(1)), Long.parseLong(key.group(2)));
    }

    @Override
    public String toString() {
        return lane + "-" + number;
    }
}
