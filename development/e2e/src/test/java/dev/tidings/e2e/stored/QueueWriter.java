package dev.tidings.e2e.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.stored.Weighbridge.Weighed;
import dev.tidings.e2e.stored.Yard.Loaded;
import dev.tidings.e2e.stored.Yard.Planned;
import dev.tidings.e2e.stored.Yard.Shunted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Leaves messages waiting on one transport. {@code scripts/freeze-release} runs it. */
final class QueueWriter {

    private QueueWriter() {}

    /** @param arguments the JDBC URL of an empty database, the {@link Transport}, and the release's commit */
    public static void main(String[] arguments) throws Exception {
        var transport = Transport.valueOf(arguments[1]);
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        try (var server = transport.start(Files.createTempDirectory(Path.of("target"), "queues"))) {
            var service = new ProcessBuilder(
                    java, DyingService.class.getName(), arguments[0], arguments[1], server.address());
            service.environment().put("CLASSPATH", System.getProperty("java.class.path"));
            assertThat(service.inheritIO().start().waitFor()).isZero();
            Files.createDirectories(Dumps.file(arguments[2], "queues"));
            server.save(transport.file(arguments[2], ".json"));
        }
    }

    /**
     * Dies while handlers run, and in the middle of a move. So its queues have settled, delivered and undelivered
     * messages.
     */
    static final class DyingService {

        private static final Yard YARD =
                new Yard(Set.of("tanker 2", "second acme", "fourth acme", "asked coupled")::contains);

        private static final Weighbridge WEIGHBRIDGE = new Weighbridge(true);

        private static final String HANDING_OVER =
                "pg_stat_activity where wait_event_type = 'Lock' and query like '%service_hand_over%'";

        private DyingService() {}

        public static void main(String[] arguments) throws Exception {
            var sql = Sql.at(arguments[0]);
            var transport = Transport.valueOf(arguments[1]);
            Supplier<Tidings.Builder> application = () ->
                    Weighbridge.archiveIn(Yard.on(sql.dataSource(), transport.connect(arguments[2], sql.dataSource())));
            sql.run("create table public.effect (what text not null, at bigserial)");
            var ferry = new Ferry(sql, Ferry.Handlers.HANG);
            try (var declaring = WEIGHBRIDGE
                    .beforeTheRename(YARD.handlersIn(ferry.in(application.get())))
                    .build()) {
                declaring.start();
                declaring.inTransaction(tx -> tx.publishAll(List.of(
                        new Weighed("hopper", 1),
                        new Weighed("caboose", 1),
                        new Weighed("flatcar", 1),
                        new Weighed("flatcar", 2))));
                awaitCalm(sql, 4, "public.effect");
                awaitCalm(sql, 2, "tidings.unhandled");
            }
            transport.lose(Ferry.HOLD, arguments[2], sql);
            try (var planning = application.get().saga(Yard.saga()).build()) {
                planning.start();
                planning.inTransaction(tx -> tx.publishAll(List.of(new Planned("answered"), new Planned("asked"))));
                planning.inTransaction(tx -> tx.publishAll(
                        List.of(new Weighed("hopper", 2), new Weighed("hopper", 3), new Weighed("flatcar", 3))));
                awaitCalm(sql, 2, "tidings.saga");
            }
            dieDuringTheMove(WEIGHBRIDGE.afterTheRename(YARD.handlersIn(ferry.in(application.get()))), sql);
        }

        /** A lock on the retries holds the move after it has changed the bindings, and before it passes the backlog. */
        private static void dieDuringTheMove(Tidings.Builder application, Sql sql) throws SQLException {
            try (var blocker = sql.dataSource().getConnection();
                    var statement = blocker.createStatement();
                    var handling = application.build()) {
                blocker.setAutoCommit(false);
                statement.execute("select from tidings.unhandled for update");
                handling.start();
                await().atMost(Duration.ofMinutes(2)).until(() -> sql.count(HANDING_OVER) > 0);
                handling.inTransaction(DyingService::publish);
                Ferry.accept(handling, "accepted-queue");
                awaitCalm(sql, 9, "public.effect");
                Runtime.getRuntime().halt(0);
            }
        }

        private static void publish(Transaction tx) {
            var twice = PublishOptions.none().id("twice").time(Instant.now());
            tx.publish(new Shunted("tanker", 1), twice);
            tx.publishAll(List.of(new Shunted("tanker", 2), new Shunted("tanker", 3)));
            tx.publish(new Shunted("tanker", 1), twice);
            for (var crate : List.of("first", "second", "third", "fourth", "fifth"))
                tx.publish(new Loaded("boxcar", crate), PublishOptions.none().extension("tenant", "acme"));
            tx.publish(new Planned("planned"));
            tx.publishAll(List.of(new Weighed("hopper", 4), new Weighed("flatcar", 4)));
            Ferry.publish(tx, "queue");
        }

        /** The state must last, because the acks follow the commits. */
        private static void awaitCalm(Sql sql, long rows, String table) {
            await(table)
                    .atMost(Duration.ofMinutes(2))
                    .during(Duration.ofSeconds(3))
                    .until(() -> sql.count(table) == rows && sql.count("tidings.outbox") == 0);
        }
    }
}
