package org.example.wallet;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.eventstore.Decider;
import java.util.List;

/** The rules of a wallet. Its state is the balance in cents. */
public final class Wallet {

    public sealed interface Command {
        String wallet();
    }

    public record Charge(String wallet, long cents) implements Command {}

    public record Spend(String wallet, long cents) implements Command {}

    public sealed interface Event {}

    @EventType("wallet.charged")
    public record Charged(@Subject String wallet, long cents) implements Event {}

    @EventType("wallet.spent")
    public record Spent(@Subject String wallet, long cents) implements Event {}

    public static final Decider<Command, Long, Event> RULES = new Decider<>(0L, Wallet::decide, Wallet::evolve);

    private Wallet() {}

    private static List<Event> decide(Command command, long balance) {
        return switch (command) {
            case Charge(var wallet, var cents) -> List.of(new Charged(wallet, cents));
            case Spend(var wallet, var cents) -> {
                if (cents > balance) throw new IllegalStateException("there are only " + balance + " cents");
                yield List.of(new Spent(wallet, cents));
            }
        };
    }

    private static long evolve(long balance, Event event) {
        return switch (event) {
            case Charged charged -> balance + charged.cents();
            case Spent spent -> balance - spent.cents();
        };
    }
}
