package dev.tidings.rabbitmq;

import dev.tidings.testkit.Patience;
import java.net.URI;

/** Clients for tests that expect a verdict. On a slow machine, a confirm can take longer than the default timeout. */
final class PatientClient {

    private PatientClient() {}

    static RabbitBroker.Builder builder(URI address) {
        return builder(RabbitAddress.parse(address.toString()));
    }

    static RabbitBroker.Builder builder(RabbitAddress address) {
        return RabbitBroker.builder(address).confirmTimeout(Patience.OF_CONTRACTS);
    }
}
