package dev.tidings.torture.ledger;

/** The messages that have left the outboxes, by the part that deleted their rows. */
public record Sent(long byCommitter, long byRelay) {

    public long all() {
        return byCommitter + byRelay;
    }

    public double percentByCommitter() {
        return 100.0 * byCommitter / Math.max(1, all());
    }
}
