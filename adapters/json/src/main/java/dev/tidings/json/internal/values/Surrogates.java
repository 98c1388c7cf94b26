package dev.tidings.json.internal.values;

import java.util.HexFormat;

/** Unpaired surrogates, such as half of an emoji. UTF-8 has no form for them, so a database would store a {@code ?}. */
public final class Surrogates {

    private Surrogates() {}

    /** Returns the same JSON with an escape for each unpaired surrogate. */
    public static String escapedIn(String json) {
        if (!hasUnpaired(json)) return json;
        var escaped = new StringBuilder(json.length());
        json.codePoints().forEach(each -> {
            if (Character.getType(each) == Character.SURROGATE)
                escaped.append("\\u").append(HexFormat.of().toHexDigits((char) each));
            else escaped.appendCodePoint(each);
        });
        return escaped.toString();
    }

    static boolean hasUnpaired(String text) {
        for (int i = 0; i < text.length(); i++)
            if (Character.isSurrogate(text.charAt(i)) && !isPaired(text, i)) return true;
        return false;
    }

    private static boolean isPaired(String text, int at) {
        int first = Character.isHighSurrogate(text.charAt(at)) ? at : at - 1;
        return first >= 0 && Character.isSupplementaryCodePoint(text.codePointAt(first));
    }
}
