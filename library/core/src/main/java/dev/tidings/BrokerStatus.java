package dev.tidings;

/** The state of the connection to the broker. */
public sealed interface BrokerStatus {

    /**
     * The broker is connected and takes messages.
     *
     * @param broker product, version and address, without credentials
     */
    record Connected(String broker) implements BrokerStatus {}

    /**
     * There is no connection. Tidings tries to connect again.
     *
     * @param reason the error of the last try, or of the lost connection
     */
    record Disconnected(String reason) implements BrokerStatus {}

    /**
     * The broker is connected but takes no messages for now, because it is low on memory or disk. Consuming continues.
     */
    record Blocked(String reason) implements BrokerStatus {}

    /** Tidings is not started yet, or is closed. */
    record Stopped() implements BrokerStatus {}
}
