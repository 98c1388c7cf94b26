package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.eventstore.Decider;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeciderScenarioTest {

    sealed interface WalletEvent {}

    @EventType("wallet.charged")
    record Charged(@Subject String wallet, long cents) implements WalletEvent {}

    @EventType("wallet.spent")
    record Spent(@Subject String wallet, long cents) implements WalletEvent {}

    record Spend(String wallet, long cents) {}

    static final Decider<Spend, Long, WalletEvent> WALLET = new Decider<>(
            0L,
            (command, balance) -> {
                if (command.cents() > balance) throw new IllegalStateException("there are only " + balance + " cents");
                return command.cents() == 0 ? List.of() : List.of(new Spent(command.wallet(), command.cents()));
            },
            (balance, event) -> switch (event) {
                case Charged(var wallet, var cents) -> balance + cents;
                case Spent(var wallet, var cents) -> balance - cents;
            });

    @Test
    void a_wallet_pays_no_more_than_it_has() {
        // snippet: decider-scenario
        var wallet = DeciderScenario.of(WALLET).given(new Charged("ada", 500));

        wallet.when(new Spend("ada", 300)).then(new Spent("ada", 300)).thenState(200L);
        wallet.when(new Spend("ada", 600)).thenRefused().hasMessageContaining("only 500 cents");
        // end
        wallet.given(new Spent("ada", 500)).when(new Spend("ada", 0)).then();
    }

    @Test
    void a_difference_names_command_history_and_both_events() {
        var spending = DeciderScenario.of(WALLET).given(new Charged("ada", 500)).when(new Spend("ada", 300));

        assertThatThrownBy(() -> spending.then(new Spent("ada", 200)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Spend[wallet=ada, cents=300] after [Charged[wallet=ada, cents=500]]")
                .hasMessageContainingAll("Spent[wallet=ada, cents=200]", "Spent[wallet=ada, cents=300]");
        assertThatThrownBy(spending::then).hasMessageContaining("no events");
        assertThatThrownBy(() -> spending.thenState(0L)).hasMessageContaining("the state after");
        assertThatThrownBy(spending::thenRefused).hasMessageContaining("the refusal of Spend[wallet=ada, cents=300]");
    }
}
