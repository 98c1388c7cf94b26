package org.example.orders

import dev.tidings.Subscription
import dev.tidings.Tidings
import dev.tidings.json.CloudEventsJson
import dev.tidings.postgres.PostgresStore
import dev.tidings.rabbitmq.RabbitBroker
import java.net.URI
import javax.sql.DataSource

/** A shop that passes its orders to the warehouse. The master key protects the addresses of customers. */
fun shop(broker: URI, database: DataSource, masterKey: String, warehouse: (String) -> Unit): Tidings =
    Tidings.builder()
        .source("urn:example:shop")
        .broker(RabbitBroker.builder(broker).build())
        .format(CloudEventsJson.format())
        .store(PostgresStore.of(database, "shop").migrate())
        .masterKeys(masterKey)
        .subscribe(
            Subscription.of("warehouse.orders.queue")
                .on(OrderEvent::class.java) { message, _ -> warehouse(instruction(message.data())) },
        )
        .build()

private fun instruction(event: OrderEvent): String =
    when (event) {
        is OrderPlaced -> "Send ${event.products.joinToString()} to ${event.address} (${event.note ?: "no note"})"
        is OrderCancelled -> "Stop the order (${event.reason ?: "no reason"})"
    }
