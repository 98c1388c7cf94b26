package dev.tidings.shop.demo;

import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.shop.service.ServiceStartException;
import java.util.Map;
import java.util.stream.Stream;

/** The demo's node of Kafka. Maven downloads its jars at the first start. */
final class DemoKafka {
    private DemoKafka() {}

    static KafkaCluster start(DemoSettings settings) {
        var ports = Stream.of(Part.KAFKA, Part.KAFKA_CONTROLLER)
                .map(settings.ports()::of)
                .iterator();
        try {
            return KafkaCluster.at(settings.brokerDirectory(), ports::next).start();
        } catch (IllegalStateException e) {
            // The node's log explains the failure, and --once deletes its directory after a DemoException.
            throw new ServiceStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The services would obey these variables, but the event feed and the console would not. */
    static void refuseAnotherCluster(Map<String, String> environment) {
        for (var variable : environment.keySet())
            if (variable.startsWith("SPRING_KAFKA_") || variable.startsWith("TIDINGS_BROKER_KAFKA_"))
                throw new DemoException(variable + " is set, but the demo starts its own Kafka. Unset it, or start"
                        + " each service on your cluster with ./tidings run.");
    }
}
