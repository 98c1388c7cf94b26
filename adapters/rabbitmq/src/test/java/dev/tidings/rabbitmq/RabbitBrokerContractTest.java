package dev.tidings.rabbitmq;

import dev.tidings.fixtures.QueueAdminContract;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.OrderedQueueContract;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import dev.tidings.testkit.rabbit.RabbitNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rabbitmq")
@SuppressWarnings("JUnitMethodInvoked") // only an override can give an inherited case a tag
class RabbitBrokerContractTest
        implements BrokerContract, OrderedQueueContract, TemporaryQueueContract, QueueAdminContract {

    /** Not the shared node, because the contract stops it. It ends with the JVM. */
    private static final RabbitNode NODE = RabbitNode.start();

    @AutoClose
    private final CutConnections proxy = new CutConnections(NODE.port());

    @Override
    public BrokerFixture fixture() {
        return new BrokerBehindProxy(proxy, NODE::stop, NODE::restart);
    }

    // These cases restart the node, which is too slow for the first tier.

    @Test
    @Tag("faults")
    @Override
    public void confirmed_messages_survive_a_restart() {
        BrokerContract.super.confirmed_messages_survive_a_restart();
    }

    @Test
    @Tag("faults")
    @Override
    public void a_restart_under_load_loses_nothing() throws InterruptedException {
        BrokerContract.super.a_restart_under_load_loses_nothing();
    }

    @Test
    @Override
    @Tag("faults")
    public void a_publish_is_not_sent_during_an_outage() {
        BrokerContract.super.a_publish_is_not_sent_during_an_outage();
    }

    @Test
    @Tag("release-contracts")
    @Override
    public void a_declaration_during_an_outage_takes_effect_later() {
        BrokerContract.super.a_declaration_during_an_outage_takes_effect_later();
    }

    @Test
    @Tag("faults")
    @Override
    public void no_queue_looks_empty_while_the_broker_is_down() {
        BrokerContract.super.no_queue_looks_empty_while_the_broker_is_down();
    }
}
