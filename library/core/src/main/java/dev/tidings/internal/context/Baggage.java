package dev.tidings.internal.context;

import java.util.StringJoiner;

/** The bounds of <a href="https://www.w3.org/TR/baggage/">W3C baggage</a>. The format allows dropping whole members. */
final class Baggage {

    /** The name of the extension, and of the header. */
    static final String NAME = "baggage";

    /** The longest value of an extension. */
    private static final int LONGEST = 1024;

    private static final int MOST_MEMBERS = 64;

    private Baggage() {}

    /** Returns the members that are well-formed and fit, earlier ones first. Empty if there is none. */
    static String bounded(String baggage) {
        var kept = new StringJoiner(",");
        int members = 0;
        for (var each : baggage.split(",", -1)) {
            var member = each.strip();
            int length = members == 0 ? member.length() : kept.length() + 1 + member.length();
            if (length > LONGEST || !isMember(member)) continue;
            kept.add(member);
            if (++members == MOST_MEMBERS) break;
        }
        return kept.toString();
    }

    /** Returns the baggage without its last member. */
    static String shortened(String baggage) {
        return baggage.substring(0, Math.max(0, baggage.lastIndexOf(',')));
    }

    private static boolean isMember(String member) {
        return member.indexOf('=') > 0 && member.chars().allMatch(each -> each >= ' ' && each <= '~');
    }
}
