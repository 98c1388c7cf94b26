package dev.tidings.torture.bug;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

public final class SeededBugs {

    private SeededBugs() {}

    public static List<SeededBug> all() {
        return Stream.of(
                        PublishBug.ALL,
                        OutboxBug.ALL,
                        DeliveryBug.ALL,
                        InboxBug.ALL,
                        UnhandledBug.ALL,
                        QueueBug.ALL,
                        KafkaBug.ALL)
                .flatMap(List::stream)
                .toList();
    }

    /** @throws IllegalArgumentException if there is no such defect */
    public static SeededBug named(String word) {
        return all().stream()
                .filter(bug -> bug.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown defect '" + word + "'; choose from "
                        + all().stream().map(SeededBug::word).collect(Collectors.joining(", "))));
    }
}
