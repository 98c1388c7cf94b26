package dev.tidings.postgres.internal.eventstore;

import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StreamId;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/** The events of a wallet, for tests that change what is derived from them. */
final class Coins {

    static final StreamId WALLET = StreamId.of("wallet", "ada");

    private Coins() {}

    sealed interface Coin {
        int cents();
    }

    @EventType("coin.added")
    record Added(int cents) implements Coin {}

    @EventType("coin.spent")
    record Spent(int cents) implements Coin {}

    record Balance(long cents) {}

    /** Appends its command, and tells the balance that it has seen. */
    static Decider<Coin, Balance, Coin> decider(int every, BiFunction<Long, Coin, Long> evolve, AtomicLong seen) {
        return new Decider<Coin, Balance, Coin>(
                        new Balance(0),
                        (coin, balance) -> {
                            seen.set(balance.cents());
                            return List.of(coin);
                        },
                        (balance, coin) -> new Balance(evolve.apply(balance.cents(), coin)))
                .with(new Snapshots<>(Balance.class, every, 1));
    }

    static void handle(Tidings tidings, Decider<Coin, Balance, Coin> decider, Coin coin) {
        tidings.inTransaction(tx -> tidings.events().handle(tx, decider, WALLET, coin));
    }

    static long append(Tidings tidings, List<? extends Record> coins) {
        return tidings.events().append(WALLET, ExpectedVersion.any(), coins);
    }
}
