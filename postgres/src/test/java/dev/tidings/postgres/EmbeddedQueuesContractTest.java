package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.OrderedQueueContract;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import dev.tidings.testkit.internal.change.QueueAdminContract;
import dev.tidings.testkit.internal.process.SharedPrograms;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The broker's contract on PostgreSQL 18. */
@Tag("faults")
class EmbeddedQueuesContractTest
        implements BrokerContract, OrderedQueueContract, TemporaryQueueContract, QueueAdminContract {

    @TempDir
    static Path directory;

    private static @Nullable QueueServer server;

    @BeforeAll
    static void startServer() throws Exception {
        var builder = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(FreePort.take());
        var first = builder.start();
        server =
                new QueueServer(first, builder::start, OwnSchema.pool(first.jdbcUrl(), first.user(), first.password()));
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
