package dev.tidings.torture.ledger;

import java.time.Instant;

/**
 * A row that a transaction wrote.
 *
 * @param sequence version of the account when the transfer was accepted, which shows the order of the commits
 * @param version version of the account at this hop, written under a row lock; 0 if the hop has no order
 */
public record Effect(Hop hop, String id, String account, long sequence, long version, long amount, Instant at) {}
