package dev.tidings.operations;

/**
 * A change that a person asks for, as the audit trail records it. It never contains the body of a message.
 *
 * @param who the principal in the console, or the user of the command line
 * @param what the verb, in the words of the command line, such as {@code dlq replay}
 * @param about the thing or the selection, such as {@code queue email.user.created.queue}
 * @param why the person's reason; empty if there is none
 */
public record Action(String who, String what, String about, String why) {}
