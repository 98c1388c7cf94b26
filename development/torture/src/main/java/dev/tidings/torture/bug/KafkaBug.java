package dev.tidings.torture.bug;

import java.util.List;

/** Defects of the adapter for Kafka. Each wraps a method of its port. */
final class KafkaBug {

    static final List<SeededBug> ALL = List.of(
            SeededBug.onKafka(
                    "commit-past-unsettled",
                    "the committed offset passes unsettled records",
                    "H10",
                    "kill-busy-consumer",
                    () -> SeededBug.planting("ack-before-commit")),
            SeededBug.onKafka(
                    "resume-at-mark",
                    "a new owner begins at the mark, not at the offset",
                    "H19",
                    "kill-busy-consumer",
                    () -> DeliveryBug.receivers(receiver -> delivery -> {
                        if (delivery.redelivered()) delivery.ack();
                        else receiver.accept(delivery);
                    })),
            SeededBug.onKafka(
                    "buffered-is-confirmed",
                    "a record is confirmed before Kafka's answer",
                    "H1",
                    "cut-off-producer",
                    () -> SeededBug.planting("confirm-not-awaited")),
            SeededBug.onKafka(
                    "expired-is-confirmed",
                    "a record that the producer gave up counts as confirmed",
                    "H9",
                    "cut-off-producer",
                    () -> SeededBug.planting("unknown-is-confirmed")));

    private KafkaBug() {}
}
