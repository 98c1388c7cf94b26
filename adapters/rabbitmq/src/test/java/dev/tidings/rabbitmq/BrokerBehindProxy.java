package dev.tidings.rabbitmq;

import dev.tidings.spi.Broker;
import dev.tidings.testkit.contract.broker.BrokerFixture;

/** A real broker that a test can stop and start, behind a proxy that can cut connections. */
record BrokerBehindProxy(CutConnections proxy, Runnable stopping, Runnable starting) implements BrokerFixture {

    @Override
    public Broker connect() {
        return PatientClient.builder(proxy.uri()).build();
    }

    @Override
    public void dropConnections() {
        proxy.cut();
    }

    @Override
    public void stop() {
        stopping.run();
    }

    @Override
    public void start() {
        starting.run();
    }
}
