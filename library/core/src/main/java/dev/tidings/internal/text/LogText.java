package dev.tidings.internal.text;

import org.jspecify.annotations.Nullable;

/** Makes foreign text safe for one line of a log or for a header: bounded, and without control characters. */
public final class LogText {

    private static final int LONGEST = 500;

    private LogText() {}

    /** Returns up to 500 characters, with escaped control characters; {@code -} for null. */
    public static String of(@Nullable String text) {
        if (text == null) return "-";
        var cut = text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
        return Escapes.shown(cut.chars().noneMatch(Character::isISOControl) ? cut : escaped(cut));
    }

    /** Returns the message of a failure, or its class if it has none. */
    public static String of(Throwable failure) {
        var message = messageOf(failure);
        return of(message == null ? failure.getClass().getName() : HiddenTexts.without(failure, message));
    }

    @SuppressWarnings("CatchingUnchecked") // an exception's own getMessage may throw anything
    private static @Nullable String messageOf(Throwable failure) {
        try {
            return failure.getMessage();
        } catch (Throwable e) {
            return null;
        }
    }

    private static String escaped(String text) {
        var out = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c)) out.append(String.format("\\u%04x", (int) c));
            else out.append(c);
        }
        return out.toString();
    }
}
