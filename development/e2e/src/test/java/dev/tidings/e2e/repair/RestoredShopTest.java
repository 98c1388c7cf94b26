package dev.tidings.e2e.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.fixtures.Checkout;
import dev.tidings.shop.email.EmailService;
import dev.tidings.shop.inventory.InventoryService;
import dev.tidings.shop.order.OrderService;
import dev.tidings.shop.payment.PaymentService;
import dev.tidings.shop.service.ShopService;
import dev.tidings.torture.process.Standby;
import dev.tidings.torture.world.Transport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of {@code docs/operations/failover.md} in the shop, under load. */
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
            repair(shop);
            shop.start(PAYMENTS);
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
                                .mapToLong(each -> each.path("missing").asLong()
                                        + each.path("unknown").asLong()
                                        + each.path("underWay").asLong())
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
        repair(shop);
        shop.start(service);
    }

    private static void repair(RestorableShop shop) throws Exception {
        var page = Files.readString(Checkout.file("docs", "operations", "failover.md"));
        var commands = Pattern.compile("(?m)^\\$ tidings (audit$|repair .+)")
                .matcher(page)
                .results()
                .map(each -> each.group(1).strip())
                .toList();
        var advice = Pattern.compile("tidings repair (.+)")
                .matcher(shop.operator().run(commands.getFirst()).output());
        assertThat(advice.find()).as("the audit names queues").isTrue();
        var output = new StringBuilder();
        for (var command : commands.subList(1, commands.size())) {
            var run = shop.operator().run(command.replace("billing", advice.group(1)));
            assertThat(run.exitCode()).as(run.output()).isZero();
            output.append(run.output());
        }
        assertThat(output).contains("Stored");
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
