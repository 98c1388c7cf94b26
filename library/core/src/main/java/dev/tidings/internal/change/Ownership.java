package dev.tidings.internal.change;

/**
 * What an application says about others that use its store or its queues.
 *
 * @param owner the name that both record
 */
public record Ownership(String owner, boolean allowsOtherTransport) {}
