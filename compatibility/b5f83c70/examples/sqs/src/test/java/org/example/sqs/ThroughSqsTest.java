package org.example.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

class ThroughSqsTest {

    private final List<OrderChanged> handled = new CopyOnWriteArrayList<>();

    @Test
    @SuppressWarnings("try")
    void events_take_effect_once_and_in_order_after_an_outage(@TempDir Path data) throws Exception {
        try (var database = new Database(data.resolve("database"));
                var sqs = new LocalSqs();
                var orders = Services.orders(database.pool, new SqsSink(sqs.client, sqs.queueUrl));
                var shipping = Services.shipping(database.pool, (message, tx) -> handled.add(message.data()));
                var listener = new SqsListener(sqs.client, sqs.queueUrl, shipping)) {
            orders.start();
            shipping.start();

            try (var outage = sqs.freeze()) {
                for (int version = 0; version < 50; version++) {
                    var changes = List.of(new OrderChanged("a", version), new OrderChanged("b", version));
                    orders.inTransaction(tx -> tx.publishAll(changes));
                }
            }
            sendWithoutTidings(sqs, "{\"order\":\"c\",\"version\":0}");

            await().atMost(Duration.ofMinutes(2)).until(() -> handled.size() == 101);
            for (var order : List.of("a", "b"))
                assertThat(handled)
                        .filteredOn(each -> each.order().equals(order))
                        .map(OrderChanged::version)
                        .isEqualTo(IntStream.range(0, 50).boxed().toList());
        }
    }

    private static void sendWithoutTidings(LocalSqs sqs, String data) {
        var type = MessageAttributeValue.builder()
                .dataType("String")
                .stringValue("order.changed")
                .build();
        sqs.client
                .sendMessage(request -> request.queueUrl(sqs.queueUrl)
                        .messageBody(data)
                        .messageAttributes(Map.of("type", type))
                        .messageGroupId("c")
                        .messageDeduplicationId("c-0"))
                .join();
    }
}
