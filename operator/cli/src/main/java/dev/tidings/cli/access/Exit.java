package dev.tidings.cli.access;

import java.util.LinkedHashMap;
import java.util.Map;

/** The exit codes of all verbs, and of the script {@code ./tidings}. */
public final class Exit {

    /** Success. The doctor found no problem. */
    public static final int DONE = 0;

    /** Failure: broker or database did not answer or refused access, or the output could not be written. */
    public static final int FAILED = 1;

    /** Wrong call. Nothing was changed. */
    public static final int USAGE = 2;

    /**
     * Something does not exist or does not allow the request, or the verb stopped early. The doctor found a problem.
     */
    public static final int NOT_SO = 3;

    /** The reader of the output has gone, such as {@code head}. A shell reports the same code for a closed pipe. */
    public static final int UNREAD = 141;

    private Exit() {}

    /** Returns the texts for the help, by code. */
    public static Map<String, String> meanings() {
        var meanings = new LinkedHashMap<String, String>();
        meanings.put(String.valueOf(DONE), "success; the doctor found no problem");
        meanings.put(
                String.valueOf(FAILED),
                "failure: broker or database did not answer or refused access, or the output could not be"
                        + " written");
        meanings.put(String.valueOf(USAGE), "wrong call; nothing was changed");
        meanings.put(
                String.valueOf(NOT_SO),
                "something does not exist or does not allow this, or the verb gave up; the doctor found a problem");
        meanings.put(String.valueOf(UNREAD), "the reader of the output has gone");
        return meanings;
    }
}
