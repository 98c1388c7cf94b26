/**
 * {@code ./tidings torture}: transfers money in two hops while faults strike, then accounts for every cent.
 *
 * <pre>
 * driver ──HTTP──▶ producer ──tx──▶ accounts, outbox ──▶ broker ──▶ consumer ──tx──▶ balances, outbox ──▶ broker ──▶
 * consumer
 * │ (accepted) transfer.accepted (booked, audited) receipt.write (receipted)
 *      ▼
 *   ledger: sent, then acknowledged, refused or unknown
 * </pre>
 *
 * <p>A {@link dev.tidings.torture.world.World} starts broker nodes, databases and processes. Each process reaches its
 * servers through a {@link dev.tidings.torture.proxy.FaultProxy}. The driver sends {@link
 * dev.tidings.torture.ledger.Transfer}s and records the answers in the ledger. Meanwhile, faults strike one after
 * another, chosen by a seed.
 *
 * <p>When nothing moves any more, the {@link dev.tidings.torture.ledger.Judge} compares the ledger with the {@link
 * dev.tidings.torture.ledger.Evidence} from tables, outboxes and queues.
 *
 * <p>{@link dev.tidings.torture.bug.SeededBug}s prove that the judge works. They are planted one at a time, and the
 * judge must find each.
 */
@NullMarked
package dev.tidings.torture;

import org.jspecify.annotations.NullMarked;
