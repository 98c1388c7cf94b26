package dev.tidings.e2e.stored;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tagged;
import java.util.List;

/** The event-sourced part of the dumps, from format 2 on. */
final class Wallets {

    @EventType("wallet.charged")
    record Charged(
            @Subject String wallet,
            @Personal String holder,
            @Tagged("branch") String branch,
            int number) {}

    record Count(int charges) {}

    /** Numbers the charges that it sees. Its command is the wallet. */
    static final Decider<String, Count, Charged> COUNTING = new Decider<>(
            new Count(0),
            (wallet, count) -> List.of(new Charged(wallet, "Holder of " + wallet, "north", count.charges() + 1)),
            (count, event) -> new Count(count.charges() + 1));

    static final Snapshots<Count> SNAPSHOTS = new Snapshots<>(Count.class, 2, 1);

    private Wallets() {}

    /** Adds the event and a master key, which protects nothing but the dumps. */
    static Tidings.Builder in(Tidings.Builder application) {
        return application.types(Charged.class).masterKeys("VGhlIG1hc3RlciBrZXkgb2YgdGhlIHRlc3QgZHVtcHM=");
    }

    /** @param isBroken whether it fails for the wallet "parked" */
    static Projection statements(boolean isBroken) {
        return Projection.named("statements").retry(Backoff.none()).on(Charged.class, (event, tx) -> {
            if (isBroken && event.data().wallet().equals("parked")) throw new IllegalStateException("not now");
            Depot.write(tx, event.data().wallet() + " " + event.data().number());
        });
    }

    static void charge(Tidings tidings, String wallet) {
        tidings.inTransaction(tx -> tidings.events().handle(tx, COUNTING.with(SNAPSHOTS), stream(wallet), wallet));
    }

    static StreamId stream(String wallet) {
        return StreamId.of("wallet", wallet);
    }
}
