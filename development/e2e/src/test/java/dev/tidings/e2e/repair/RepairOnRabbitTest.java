package dev.tidings.e2e.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.e2e.repair.Company.Office;
import dev.tidings.e2e.repair.Tenant.Sold;
import dev.tidings.operations.audit.Fate.Column;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two tenants have a virtual host each. In one, somebody has bound billing's queue to the European orders only. */
@Tag("faults")
@Tag("rabbitmq")
class RepairOnRabbitTest {

    @RegisterExtension
    final Company company = new Company();

    private static URI newHost() {
        var node = RabbitNode.shared();
        var name = "t" + UUID.randomUUID().toString().substring(0, 8);
        node.ctl("add_vhost", name);
        node.ctl("set_permissions", "-p", name, "guest", ".*", ".*", ".*");
        return URI.create("amqp://guest:guest@127.0.0.1:" + node.port() + "/" + name);
    }

    private Office open(String name, RabbitBroker.Builder broker, Subscription... subscriptions) {
        var office = company.found(name);
        office.deploy(builder -> {
            for (var each : subscriptions) builder.subscribe(each);
            return builder.broker(broker.build()).archive(Company.WEEK).types(Sold.class);
        });
        return office;
    }

    private static Subscription billing() {
        return Subscription.of("billing")
                .on(Sold.class, (message, tx) -> Company.note(tx, message.data().number()));
    }

    private static void sell(Office shop, String region, int number) {
        shop.tidings()
                .inTransaction(tx -> tx.publish(
                        new Sold("o" + number, number), PublishOptions.none().routingKey("sale." + region)));
        await().until(() -> shop.count("outbox") == 0);
    }

    @Test
    void a_restored_queue_gets_only_what_its_own_broker_has_routed_to_it() throws Exception {
        var north = newHost();
        var south = newHost();
        var factory = new ConnectionFactory();
        factory.setUri(north);
        try (var connection = factory.newConnection()) {
            var channel = connection.createChannel();
            channel.exchangeDeclare("sales", "topic", true);
            channel.queueDeclare("billing", true, false, false, null);
            channel.queueBind("billing", "sales", "sale.eu");
        }
        var billing = open(
                "billing", RabbitBroker.builder(north).existingQueues("billing").existingExchanges("sales"), billing());
        var shop = open("shop", RabbitBroker.builder(north));
        var otherBilling = open("billing", RabbitBroker.builder(south), billing());
        var otherShop = open("shop", RabbitBroker.builder(south));
        sell(shop, "eu", 1);
        await().until(() -> billing.effects().size() == 1);
        billing.backUp();
        sell(shop, "eu", 2);
        sell(shop, "us", 3);
        sell(otherShop, "eu", 4);
        await().until(() ->
                billing.effects().size() == 2 && otherBilling.effects().size() == 1);
        billing.restore();

        assertThat(company.repair(otherBilling)).isZero();
        assertThat(company.repair(billing)).isOne();
        billing.start();

        await().until(() -> billing.effects().equals(List.of(1, 2)));
        assertThat(company.audit().total(Column.UNKNOWN)).isOne();
        assertThatThrownBy(() -> company.repair(billing)).hasMessageContaining("declare the same routing keys");
    }
}
