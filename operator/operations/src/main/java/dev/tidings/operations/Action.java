package dev.tidings.operations;

import dev.tidings.operations.text.StorableText;

/**
 * A change that a person asks for, as the audit trail records it. It never contains the body of a message.
 *
 * <p>No text prevents the change: one that is too long is cut and ends with an ellipsis, and NUL is written as an
 * escape. The erasure of a person leaves the trail alone, as it leaves the ids of persons in the other tables.
 *
 * @param who the principal in the console, or the user of the command line
 * @param what the verb, in the words of the command line, such as {@code dlq replay}
 * @param about the thing or the selection, such as {@code queue email.user.created.queue}
 * @param why the person's reason; empty if there is none
 */
public record Action(String who, String what, String about, String why) {

    public static final int LONGEST_NAME = 200;
    public static final int LONGEST_ABOUT = 1_000;
    public static final int LONGEST_WHY = 2_000;

    public Action {
        if (who.isBlank() || what.isBlank()) throw new IllegalArgumentException("An action needs a person and a verb.");
        who = StorableText.cut(who, LONGEST_NAME);
        what = StorableText.cut(what, LONGEST_NAME);
        about = StorableText.cut(about, LONGEST_ABOUT);
        why = StorableText.cut(why, LONGEST_WHY);
    }
}
