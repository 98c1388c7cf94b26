package dev.tidings.operations.text;

/** The way in which the operator started this tool: alone, or through the script of a checkout. */
public final class Tool {

    /** The script's own verbs, one on each line with its description. Empty if the tool runs alone. */
    public static final String CHECKOUT_VERBS = System.getProperty("tidings.checkout.verbs", "");

    /** The command that starts the tool, for remedies that the operator copies. */
    public static final String COMMAND = CHECKOUT_VERBS.isBlank() ? "tidings" : "./tidings";

    private Tool() {}
}
