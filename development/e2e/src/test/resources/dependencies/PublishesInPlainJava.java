package org.example;

import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryBroker;

public class PublishesInPlainJava {

    @EventType("ship.sighted")
    record Sighted(String ship) {}

    public static void main(String[] arguments) {
        try (var tidings = Tidings.builder()
                .source("urn:harbour")
                .broker(InMemoryBroker.create().connect())
                .format(CloudEventsJson.format())
                .types(Sighted.class)
                .build()) {
            tidings.start();
            System.err.println("Started");
            tidings.publisher().publish(new Sighted("Argo"));
        }
    }
}
