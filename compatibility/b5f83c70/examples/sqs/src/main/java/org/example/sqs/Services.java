package org.example.sqs;

import dev.tidings.MessageHandler;
import dev.tidings.Sink;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import javax.sql.DataSource;

/** Two services that share nothing but SQS. Each has its queues in PostgreSQL. */
public final class Services {

    private Services() {}

    public static Tidings orders(DataSource database, Sink sink) {
        var toSqs = Subscription.of("orders-to-sqs").forward("order.events", "#", sink);
        return service("orders", database)
                .types(OrderChanged.class)
                .subscribe(toSqs)
                .build();
    }

    public static Tidings shipping(DataSource database, MessageHandler<OrderChanged> handler) {
        return service("shipping", database)
                .subscribe(Subscription.of("shipping").ordered().on(OrderChanged.class, handler))
                .build();
    }

    private static Tidings.Builder service(String name, DataSource database) {
        return Tidings.builder()
                .source("urn:example:" + name)
                .broker(PostgresBroker.builder(database)
                        .schema(name + "_queues")
                        .build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database, name).migrate());
    }
}
