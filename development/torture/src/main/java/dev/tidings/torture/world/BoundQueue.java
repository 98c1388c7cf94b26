package dev.tidings.torture.world;

import java.util.List;
import java.util.stream.Stream;

public record BoundQueue(String queue, String exchange, String routingKey) {

    /** Returns the names of the queues and of their dead-letter queues. */
    public static List<String> namesOf(List<BoundQueue> queues) {
        return queues.stream()
                .flatMap(each -> Stream.of(each.queue, each.queue + ".dlq"))
                .toList();
    }
}
