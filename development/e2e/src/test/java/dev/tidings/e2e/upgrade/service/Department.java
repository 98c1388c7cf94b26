package dev.tidings.e2e.upgrade.service;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;

/** Either sales or the warehouse, with its own schema. Calls only methods that the first release has, too. */
public final class Department {

    private Department() {}

    /** @param args {@code sales} or {@code warehouse} */
    public static void main(String[] args) throws Exception {
        var name = args[0];
        var instance = new Instance();
        try (var connection = instance.pool().getConnection();
                var schemas = connection.getMetaData().getSchemas(null, name);
                var statement = connection.createStatement()) {
            if (!schemas.next()) statement.execute(Migrations.script(name));
        }
        var builder = instance.builder(name, PostgresStore.of(instance.pool(), name));
        if (name.equals("sales")) {
            var tidings = Sales.addTo(builder, instance).build();
            instance.start(tidings);
            instance.placeOrders(tidings, (connection, placed) -> {});
        } else {
            instance.start(Warehouse.addTo(builder, instance).build());
            Thread.currentThread().join();
        }
    }
}
