package dev.tidings.e2e.change;

import org.junit.jupiter.api.Tag;

@Tag("release-large")
class LeftoverOnKafkaTest extends LeftoverCases {
    LeftoverOnKafkaTest() {
        super(Transport.KAFKA);
    }
}
