package org.example.wallet;

import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Stores each wallet as a stream of events. A projection keeps a table of what each wallet has spent. */
public final class WalletService implements AutoCloseable {

    private final Tidings tidings;
    private final DataSource database;

    public WalletService(URI broker, DataSource database) {
        this.database = database;
        tidings = Tidings.builder()
                .source("urn:example:wallet-service")
                .broker(RabbitBroker.builder(broker).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database, "wallet_service").migrate())
                .types(Wallet.Event.class)
                .project(Projection.named("spending").on(Wallet.Spent.class, (event, tx) -> add(event.data(), tx)))
                .build();
    }

    public void start() throws SQLException {
        try (var connection = database.getConnection();
                var sql = connection.createStatement()) {
            sql.execute("create table if not exists spending (wallet text primary key, cents bigint not null)");
        }
        tidings.start();
    }

    /** Reads the wallet's events, decides, and appends the new ones. After a concurrent change, it decides again. */
    public void handle(Wallet.Command command) {
        tidings.inTransaction(tx -> tidings.events().handle(tx, Wallet.RULES, stream(command.wallet()), command));
    }

    /** Returns the first hundred events of a wallet. */
    public List<StoredEvent<?>> history(String wallet) {
        return tidings.events().read(stream(wallet), 0, 100);
    }

    /** Returns the wallets that have spent most. The table is a moment behind the events. */
    public List<String> bestCustomers() throws SQLException {
        try (var connection = database.getConnection();
                var sql = connection.createStatement();
                var rows = sql.executeQuery("select wallet from spending order by cents desc limit 10")) {
            var wallets = new ArrayList<String>();
            while (rows.next()) wallets.add(rows.getString(1));
            return wallets;
        }
    }

    private static void add(Wallet.Spent spent, Transaction tx) throws SQLException {
        try (var upsert = tx.connection().prepareStatement("""
            insert into spending values (?, ?)
            on conflict (wallet) do update set cents = spending.cents + excluded.cents""")) {
            upsert.setString(1, spent.wallet());
            upsert.setLong(2, spent.cents());
            upsert.executeUpdate();
        }
    }

    private static StreamId stream(String wallet) {
        return StreamId.of("wallet", wallet);
    }

    @Override
    public void close() {
        tidings.close();
    }
}
