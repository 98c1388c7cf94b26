package dev.tidings.spring;

/**
 * The application event that a {@linkplain Subscribe#broadcast() broadcast} may have missed messages: at its start,
 * after a lost connection or a pause, and after a failed handler. Clear the whole cache in an {@code @EventListener}. If
 * a listener throws an exception, the event comes again.
 *
 * @param queue as in {@link Subscribe#queue()}
 */
public record MessagesMissed(String queue) {}
