package dev.tidings.testkit.contract.store;

import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.spi.Environment;
import java.util.UUID;

/** Saga ids as the engine creates them. */
final class SagaIds {

    private static final TimeOrderedIds IDS =
            new TimeOrderedIds(Environment.system()::now, Environment.system().random());

    private SagaIds() {}

    static UUID next() {
        return IDS.next();
    }
}
