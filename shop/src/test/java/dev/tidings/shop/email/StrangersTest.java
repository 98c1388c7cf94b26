package dev.tidings.shop.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.shop.demo.Http;
import dev.tidings.shop.demo.World;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(World.Extension.class)
class StrangersTest {

    private static final int MANY = 25;
    private static final String RETRIES =
            "email_service_tidings.unhandled where queue = 'email.order.queue' and source = 'urn:test'";

    private final World world;

    StrangersTest(World world) {
        this.world = world;
    }

    @Test
    void orders_of_unknown_customers_do_not_block_other_mails() throws Exception {
        for (int i = 0; i < MANY; i++) ended(UUID.randomUUID());
        await().until(() -> world.count(RETRIES) >= MANY);
        var email = UUID.randomUUID() + "@example.org";

        var user = Http.post(world.users(), "{\"email\":\"" + email + "\",\"name\":\"Ada\"}")
                .field("id");
        await().until(() -> world.mailsTo(email).size() == 1);
        ended(UUID.fromString(user));

        await().untilAsserted(() -> assertThat(world.mailsTo(email)).hasSize(2));
        world.execute("delete from " + RETRIES);
    }

    private void ended(UUID customer) throws Exception {
        world.publish("order.events", "order.confirmed", """
            {"specversion":"1.0","id":"%s","source":"urn:test","type":"order.confirmed","time":"%s",
             "data":{"orderId":"%s","customerId":"%s","total":100}}""".formatted(
                        UUID.randomUUID(), Instant.now(), UUID.randomUUID(), customer));
    }
}
