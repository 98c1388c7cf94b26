package dev.tidings.operations.text;

import java.util.regex.Pattern;

/** The way in which the operator started this tool: alone, or through the script of a checkout. */
public final class Tool {

    /** The script's own verbs, one on each line with its description. Empty if the tool runs alone. */
    public static final String CHECKOUT_VERBS = System.getProperty("tidings.checkout.verbs", "");

    /** The command that starts the tool, for remedies that the operator copies. The script also starts the demo's console. */
    public static final String COMMAND = System.getProperty("tidings.checkout") == null ? "tidings" : "./tidings";

    /** Instances of earlier releases name the script. */
    private static final Pattern IN_REMEDY = Pattern.compile("(?<!\\S)(\\./)?tidings(?= (queues|subscriptions) )");

    private Tool() {}

    /** Puts {@link #COMMAND} into the remedy of an instance, which cannot know how the operator starts the tool. */
    public static String withOwnCommand(String remedy) {
        return IN_REMEDY.matcher(remedy).replaceAll(COMMAND);
    }
}
