package dev.tidings.internal.store;

/**
 * The parts of a store that keep messages which have not taken effect.
 *
 * @param messages stores them
 * @param returns brings them back
 */
public record Unhandled(UnhandledMessages messages, Returns returns) {}
