package dev.tidings.testkit.contract.broker;

import dev.tidings.spi.Broker;

/** A broker that {@link BrokerContract} can stop, start and disconnect. Its messages survive all three. */
public interface BrokerFixture {

    /** Returns a new client that is not started yet. */
    Broker connect();

    /** Closes the connections of all clients at once. The clients reconnect by themselves. */
    void dropConnections();

    /** Stops the broker. Confirmed messages survive. */
    void stop();

    /** Starts the broker again at the same address. */
    void start();
}
