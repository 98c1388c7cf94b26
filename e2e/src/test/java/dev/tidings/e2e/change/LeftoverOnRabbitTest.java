package dev.tidings.e2e.change;

import org.junit.jupiter.api.Tag;

@Tag("rabbitmq")
@Tag("release-large")
class LeftoverOnRabbitTest extends LeftoverCases {
    LeftoverOnRabbitTest() {
        super(Transport.RABBITMQ);
    }
}
