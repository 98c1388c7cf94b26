package dev.tidings.e2e.change;

import org.junit.jupiter.api.Tag;

@Tag("rabbitmq")
class MoveOnRabbitTest extends MoveCases {
    MoveOnRabbitTest() {
        super(Transport.RABBITMQ);
    }
}
