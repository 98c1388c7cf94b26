package dev.tidings.operations.doctor;

import dev.tidings.operations.access.UnreachableException;

/** Whether the broker or the database could be checked. Addresses contain no password. */
public sealed interface Part {

    record Seen(String address) implements Part {}

    /** The environment does not name it. */
    record NotLookedAt(String why) implements Part {}

    record Unreachable(String address, String reason, String remedy) implements Part {

        Unreachable(UnreachableException e) {
            this(e.address(), e.reason(), e.remedy());
        }
    }
}
