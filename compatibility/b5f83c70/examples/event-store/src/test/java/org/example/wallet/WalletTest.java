package org.example.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.testkit.DeciderScenario;
import java.nio.file.Path;
import java.time.Duration;
import org.example.wallet.Wallet.Charge;
import org.example.wallet.Wallet.Charged;
import org.example.wallet.Wallet.Spend;
import org.example.wallet.Wallet.Spent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalletTest {

    @Test
    void a_wallet_spends_only_what_it_has() {
        var wallet = DeciderScenario.of(Wallet.RULES).given(new Charged("ada", 500));

        wallet.when(new Spend("ada", 300)).then(new Spent("ada", 300)).thenState(200L);
        wallet.when(new Spend("ada", 600)).thenRefused().hasMessageContaining("only 500 cents");
    }

    @Test
    void the_store_keeps_the_history_and_the_projection_follows_it(@TempDir Path data) throws Exception {
        try (var servers = new Servers(data);
                var wallets = new WalletService(servers.broker(), servers.database())) {
            wallets.start();

            wallets.handle(new Charge("ada", 500));
            wallets.handle(new Spend("ada", 300));
            assertThatThrownBy(() -> wallets.handle(new Spend("ada", 300))).hasMessageContaining("only 200 cents");
            wallets.handle(new Charge("bob", 900));
            wallets.handle(new Spend("bob", 200));
            wallets.handle(new Spend("bob", 200));

            assertThat(wallets.history("ada"))
                    .<Object>map(event -> event.data())
                    .containsExactly(new Charged("ada", 500), new Spent("ada", 300));
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(wallets.bestCustomers()).containsExactly("bob", "ada"));
        }
    }
}
