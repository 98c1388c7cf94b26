package dev.tidings.e2e.change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MoveOnPostgresTest extends MoveCases {
    MoveOnPostgresTest() {
        super(Transport.POSTGRES);
    }

    /** Dead letters move within the store, so one transport is the sample for all. */
    @Test
    @Tag("release-large")
    @Tag("sample")
    @Override
    void a_dead_letter_moves_with_the_events_behind_it() {
        moveADeadLetter();
    }
}
