package dev.tidings.e2e.change;

class MoveOnPostgresTest extends MoveCases {
    MoveOnPostgresTest() {
        super(Transport.POSTGRES);
    }
}
