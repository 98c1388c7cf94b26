package dev.tidings.e2e.change;

class MoveOnKafkaTest extends MoveCases {
    MoveOnKafkaTest() {
        super(Transport.KAFKA);
    }
}
