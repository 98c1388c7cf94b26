package dev.tidings.e2e.change;

import org.junit.jupiter.api.Tag;

@Tag("faults")
class LeftoverOnPostgresTest extends LeftoverCases {
    LeftoverOnPostgresTest() {
        super(Transport.POSTGRES);
    }
}
