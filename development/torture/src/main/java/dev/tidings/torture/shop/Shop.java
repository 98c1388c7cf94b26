package dev.tidings.torture.shop;

import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.Databases;
import dev.tidings.torture.world.Population;
import dev.tidings.torture.world.Targets;
import dev.tidings.torture.world.WorldSettings;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The released services that handle orders: order-service, inventory-service and payment-service.
 *
 * @param gateway address of the payment gateway
 */
record Shop(URI gateway) implements Population {

    static final String ORDERS = "order_service";
    static final String INVENTORY = "inventory_service";
    static final String PAYMENTS = "payment_service";

    /** Shorter than the outages, so that sagas repeat commands and compensate in the end. */
    private static final String PATIENCE = "5s";

    private static final String RESERVATION_TIME = "60s";

    @Override
    public Targets targets() {
        return new Targets(ShopQueues.INVENTORY, ShopQueues.PAYMENT, ShopQueues.REPLIES, ShopQueues.all());
    }

    @Override
    public void prepare(Databases databases) throws SQLException {
        drop(databases.producers(), List.of(ORDERS));
        drop(databases.consumers(), List.of(INVENTORY, PAYMENTS));
    }

    private static void drop(DatabaseProcess database, List<String> services) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            for (var service : services)
                statement.execute("drop schema if exists " + service + ", " + service + "_tidings cascade");
        }
    }

    @Override
    public List<Settler> producers(WorldSettings settings) {
        return settlers("order-service", settings.producers(), true);
    }

    @Override
    public List<Settler> consumers(WorldSettings settings) {
        var both = new ArrayList<Settler>();
        both.addAll(settlers("inventory-service", settings.consumers(), false));
        both.addAll(settlers("payment-service", settings.consumers(), false));
        return both;
    }

    private List<Settler> settlers(String service, int count, boolean listens) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new Settler(
                        service + "-" + number, listens, (surroundings, port) -> launch(service, surroundings, port)))
                .toList();
    }

    private Launch launch(String service, Surroundings surroundings, int port) {
        var environment = new HashMap<String, String>();
        environment.put("TIDINGS_BROKER_URI", surroundings.broker().toString());
        environment.put("TIDINGS_DATABASE_URL", surroundings.jdbcUrl());
        environment.put("TIDINGS_DATABASE_USER", surroundings.database().user());
        environment.put("TIDINGS_DATABASE_PASSWORD", surroundings.database().password());
        environment.put("SERVER_PORT", String.valueOf(port));
        environment.put("PAYMENT_GATEWAY", gateway.toString());
        environment.put("ORDER_PATIENCE", PATIENCE);
        environment.put("INVENTORY_RESERVATION_TIME", RESERVATION_TIME);
        environment.put("LOGGING_LEVEL_TIDINGS", "warn"); // its lines about each step would be too many
        return new Launch(environment, List.of("dev.tidings.shop.Launcher", "run", service));
    }

    /** Inserts the initial stock. The service must have created its tables. */
    static void stock(DatabaseProcess database, Map<String, Integer> stock) throws SQLException {
        try (var connection = database.connect();
                var insert = connection.prepareStatement("insert into " + INVENTORY
                        + ".product (id, on_hand, unit_price, low_at) values (?, ?, " + OrderPlan.PRICE + ", 0)")) {
            for (var product : stock.entrySet()) {
                insert.setString(1, product.getKey());
                insert.setInt(2, product.getValue());
                insert.executeUpdate();
            }
        }
    }
}
