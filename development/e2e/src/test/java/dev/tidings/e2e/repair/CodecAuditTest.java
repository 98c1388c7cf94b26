package dev.tidings.e2e.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Int32Value;
import dev.tidings.Codec;
import dev.tidings.EventClass;
import dev.tidings.Subscription;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("faults")
class CodecAuditTest {

    private static final EventClass<Int32Value> COUNTED = EventClass.of(Int32Value.class, "stock.counted")
            .subject(count -> count.getValue() % 5)
            .codec(Codec.of(Int32Value::toByteArray, Int32Value::parseFrom));

    @RegisterExtension
    final Company company = new Company();

    @Test
    void the_audit_finds_lost_binary_events_and_a_repair_brings_their_bytes_back() throws Exception {
        var shop = company.open("shop", builder -> builder.event(COUNTED));
        var billing = company.open(
                "billing",
                builder -> builder.event(COUNTED)
                        .subscribe(Subscription.of("billing")
                                .ordered()
                                .on(
                                        Int32Value.class,
                                        (message, tx) ->
                                                Company.note(tx, message.data().getValue()))));
        billing.stop();
        shop.tidings()
                .inTransaction(tx -> IntStream.range(0, 200).forEach(number -> tx.publish(Int32Value.of(number))));
        await().until(() -> shop.count("outbox") == 0);
        company.purge("billing");
        billing.start();
        billing.awaitRead("billing");

        assertThat(company.operator().run("audit").output()).contains("200 messages are missing.");
        billing.stop();
        assertThat(company.repair("billing")).isEqualTo(200);
        billing.start();

        billing.awaitEachOnceInOrder(200);
    }
}
