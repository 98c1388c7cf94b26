package dev.tidings.e2e.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.shop.email.EmailService;
import dev.tidings.shop.inventory.InventoryService;
import dev.tidings.shop.order.OrderService;
import dev.tidings.shop.payment.PaymentService;
import dev.tidings.shop.service.ShopService;
import dev.tidings.torture.process.Standby;
import dev.tidings.torture.world.Transport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Restores two services of the shop, purges a queue and empties the broker, under load and with open sagas. No person helps. */
@Tag("release-large")
class RestoredShopTest {

    private static final ShopService ORDERS = OrderService.SERVICE;
    private static final ShopService EMAILS = EmailService.SERVICE;
    private static final ShopService PAYMENTS = PaymentService.SERVICE;
    private static final String CHARGES = "payment.commands.queue";

    @TempDir
    Path directory;

    @Test
    void each_known_order_ends_once_on_queues_in_postgresql() throws Exception {
        restoreAndPurge(Transport.POSTGRES);
    }

    @Test
    @Tag("rabbitmq")
    void each_known_order_ends_once_on_rabbitmq() throws Exception {
        restoreAndPurge(Transport.RABBITMQ);
    }

    @Test
    void each_known_order_ends_once_on_kafka() throws Exception {
        restoreAndPurge(Transport.KAFKA);
    }

    /** Both services lose the same minute, but the second only after the first runs again. */
    private void restoreAndPurge(Transport transport) throws Exception {
        try (var shop = new RestorableShop(transport, directory)) {
            shop.open();
            shop.awaitMoreOrders(10);
            shop.pausesOf(PAYMENTS).pause(CHARGES, "leaves open sagas in the backup");
            var emails = shop.backUp(EMAILS);
            await().until(() -> shop.ask(ORDERS, "select key from order_service_tidings.saga where status = 'RUNNING'")
                            .size()
                    >= 10);
            var orders = shop.backUp(ORDERS);
            shop.pausesOf(PAYMENTS).resume(CHARGES);
            shop.awaitMoreOrders(60 * RestorableShop.ORDERS_A_SECOND);

            restore(shop, ORDERS, orders);
            shop.awaitMoreOrders(10);

            restore(shop, EMAILS, emails);
            shop.stop(PAYMENTS);
            shop.awaitMoreOrders(10);
            shop.purge(CHARGES, "payment.commands");
            shop.start(PAYMENTS);
            shop.awaitMoreOrders(10);
            shop.stop(EMAILS);
            shop.awaitMoreOrders(10);
            shop.emptyBroker();
            shop.awaitMoreOrders(10);
            shop.start(EMAILS);
            shop.endLoad();

            var known = shop.ask(
                    ORDERS,
                    "select data::jsonb ->> 'orderId' from order_service_tidings.event where type = 'order.placed'");
            awaitOneEndEach(shop, known);
            var lost = new ArrayList<>(
                    shop.ask(InventoryService.SERVICE, "select order_id from inventory_service.reservation"));
            lost.removeAll(known);
            assertThat(lost).hasSizeGreaterThan(100);
            await().untilAsserted(() -> {
                var queues = audit(shop);
                assertThat(lostOrders(queues)).containsExactlyInAnyOrderElementsOf(lost);
                assertThat(queues.valueStream()
                                .mapToLong(each -> each.path("missing").asLong())
                                .sum())
                        .isZero();
            });
            System.out.printf(
                    "%s: %d orders, %d known, %d named as lost%n",
                    transport, shop.placed.size(), known.size(), lost.size());
        }
    }

    private static void restore(RestorableShop shop, ShopService service, Standby backup) throws Exception {
        shop.stop(service);
        backup.failOver();
        shop.start(service);
    }

    private static JsonNode audit(RestorableShop shop) throws Exception {
        return JsonMapper.shared()
                .readTree(shop.operator().run("audit --json").output())
                .path("queues");
    }

    private static Set<String> lostOrders(JsonNode queues) {
        return queues.valueStream()
                .flatMap(each -> each.path("lostMessages").valueStream())
                .filter(each -> each.hasNonNull("subject"))
                .map(each -> each.path("subject").asString())
                .collect(Collectors.toSet());
    }

    private static void awaitOneEndEach(RestorableShop shop, List<String> known) throws Exception {
        await().untilAsserted(() -> assertThat(
                        shop.ask(
                                ORDERS,
                                "select data::jsonb ->> 'orderId' from order_service_tidings.event where type = 'order.confirmed'"))
                .containsExactlyInAnyOrderElementsOf(known));
        var chains =
                shop.ask(ORDERS, "select correlation_id from order_service_tidings.event where type = 'order.placed'");
        await().untilAsserted(() -> assertThat(shop.ask(EMAILS, "select correlation_id from email_service.sent_email"))
                .containsAll(chains)
                .doesNotHaveDuplicates());
        var charges = shop.charges();
        assertThat(charges.valueStream().map(each -> each.path("key").asString()))
                .containsAll(known);
        assertThat(charges.valueStream().map(each -> each.path("attempts").asInt()))
                .containsOnly(1);
    }
}
