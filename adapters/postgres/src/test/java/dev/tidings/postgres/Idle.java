package dev.tidings.postgres;

import java.util.Arrays;
import org.awaitility.Awaitility;

/** The moment when no message is on its way, so that a second effect can no longer come. */
final class Idle {

    private Idle() {}

    /** Looks at the places in the order in which a message passes them. */
    static void await(World world, String... queues) {
        Awaitility.await()
                .until(() -> world.count("select count(*) from {schema}.scheduled") == 0
                        && world.outboxDepth() == 0
                        && Arrays.stream(queues)
                                .allMatch(queue -> world.broker().waiting(queue) == 0
                                        && world.broker().unsettled(queue) == 0)
                        && world.count("select count(*) from {schema}.unhandled where state = 'RETRY'") == 0);
    }
}
