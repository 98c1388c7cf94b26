package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.QueueAdminContract;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.contract.broker.OrderedQueueContract;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

    @Test
    void a_rebind_waits_for_a_publish_that_has_read_the_old_bindings() throws Exception {
        var names = Names.fresh();
        try (var broker = BrokerSteps.started(fixture());
                var slow = requireNonNull(server).pool().getConnection()) {
            BrokerSteps.declared(broker, names.topology());
            var admin = QueueAdminContract.adminOf(broker);
            slow.setAutoCommit(false);
            var publish = Publish.of(names.message("late"));
            new BrokerStatements(new Schema(PostgresBroker.DEFAULT_SCHEMA))
                    .publish(slow, new BrokerSession(), List.of(publish), List.of());

            var afterwards = CompletableFuture.supplyAsync(() -> {
                admin.rebind(names.topology().bindings(), Set.of());
                return requireNonNull(admin.depthOf(names.queue()));
            });
            await().until(() -> SqlTexts.strings(
                            slow, "select pattern from tidings_broker.binding where exchange = ?", names.exchange())
                    .isEmpty());
            slow.commit();

            assertThat(afterwards.get().waiting()).isEqualTo(1);
        }
    }

    @Override
    public BrokerFixture fixture() {
        return requireNonNull(server);
    }
}
