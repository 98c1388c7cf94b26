package dev.tidings.e2e.moving;

import java.time.Instant;

/** The entrance of the customer service. */
interface Desk {

    void register(long id, String email, Instant since);
}
