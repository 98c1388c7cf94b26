package dev.tidings.spi;

/**
 * The number of messages and consumers of one queue.
 *
 * @param waiting messages that no consumer has; some brokers include unsettled ones
 */
public record QueueDepth(long waiting, int consumers) {}
