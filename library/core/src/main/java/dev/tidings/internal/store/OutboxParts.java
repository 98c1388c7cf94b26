package dev.tidings.internal.store;

/**
 * The parts of a store that hold messages until the broker has them.
 *
 * @param outbox stores messages in a transaction
 * @param schedule holds messages until they are due
 * @param lanes divides the outbox among the instances of an application
 * @param records the rows that a relay reads and changes
 * @param signal tells relays of other instances about new messages
 */
public record OutboxParts(Outbox outbox, Schedule schedule, Lanes lanes, OutboxRecords records, OutboxSignal signal) {}
