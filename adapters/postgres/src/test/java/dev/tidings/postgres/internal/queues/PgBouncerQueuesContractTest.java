package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.fixtures.QueueAdminContract;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.PrivatePgBouncer;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.OrderedQueueContract;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The broker's contract on PostgreSQL behind PgBouncer in transaction mode. */
@Tag("release-contracts")
class PgBouncerQueuesContractTest
        implements BrokerContract, OrderedQueueContract, TemporaryQueueContract, QueueAdminContract {

    @TempDir
    static Path directory;

    private static @Nullable QueueServer server;

    @BeforeAll
    static void startServer() throws Exception {
        assumeTrue(PrivatePgBouncer.isInstalled(), PrivatePgBouncer.MISSING);
        int port = FreePort.take();
        var first = PrivatePgBouncer.start(directory, 3, port);
        var pool = OwnSchema.pool(
                first.jdbcUrl(SharedDatabase.name()), SharedDatabase.server().user(), "");
        server = new QueueServer(first, () -> PrivatePgBouncer.start(directory, 3, port), pool);
    }

    @AfterAll
    static void endServer() {
        if (server != null) server.close();
    }

    @Override
    public BrokerFixture fixture() {
        return requireNonNull(server);
    }
}
