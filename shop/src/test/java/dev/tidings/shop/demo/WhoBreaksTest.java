package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.cli.contract.ContractsCommand;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.shop.email.FickleMailServer;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** user-service wants to remove a field, and asks the running shop which subscribers need it. */
@Tag("rabbitmq")
@Tag("release-examples")
class WhoBreaksTest {

    private static final Path GUIDE = Checkout.file("docs", "guide", "contracts.md");
    private static final Path CONTRACTS = Path.of("contracts", "user");

    @EventType("user.created")
    record Newcomer(@Subject UUID userId) {}

    @EventType(value = "user.created", version = "1.1.0")
    record NamelessUser(@Subject UUID userId, String email) {}

    /** Starts a service that only counts users. */
    private static Tidings statistics(Demo demo) throws Exception {
        var access = demo.database();
        try (var connection = DriverManager.getConnection(access.jdbcUrl(), access.user(), access.password());
                var statement = connection.createStatement()) {
            statement.execute(Migrations.script("statistics_service_tidings"));
        }
        var database = new PGSimpleDataSource();
        database.setUrl(access.jdbcUrl());
        database.setUser(access.user());
        database.setPassword(access.password());
        var statistics = Tidings.builder()
                .source("urn:shop:statistics")
                .broker(RabbitBroker.builder(demo.broker()).build())
                .store(PostgresStore.of(database, "statistics_service_tidings"))
                .format(CloudEventsJson.format())
                .announceContracts(new RecordContracts())
                .subscribe(Subscription.of("statistics.user.created.queue").on(Newcomer.class, (message, tx) -> {}))
                .build();
        statistics.start();
        return statistics;
    }

    /** Copies the accepted contracts and adds the planned version. */
    private static Path planned(Path directory) throws Exception {
        var planned = directory.resolve("user");
        try (var files = Files.walk(CONTRACTS)) {
            for (var file : files.toList())
                Files.copy(file, planned.resolve(CONTRACTS.relativize(file).toString()));
        }
        ContractFolder.at(planned).acknowledge(CloudEventsJson.format(), NamelessUser.class);
        return planned;
    }

    private static String ask(Demo demo, Path contracts, int management) {
        var access = demo.database();
        var environment = Map.of(
                "TIDINGS_DATABASE_URL", access.jdbcUrl(),
                "TIDINGS_DATABASE_USER", access.user(),
                "TIDINGS_DATABASE_PASSWORD", access.password(),
                "TIDINGS_BROKER_URI", demo.broker().toString());
        var out = new StringWriter();
        int exitCode = ContractsCommand.commandLine(environment)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(
                        "can-publish",
                        contracts.toString(),
                        "user.created",
                        "1.1.0",
                        "--management",
                        "http://127.0.0.1:" + management);
        return out + "exit code " + exitCode;
    }

    @Test
    void can_publish_names_the_subscribers_that_break(@TempDir Path directory, @TempDir Path contracts)
            throws Exception {
        int management = FreePort.take();
        var free = World.settings(directory);
        try (var rabbit = RabbitNode.builder()
                        .plugins("rabbitmq_management")
                        .config("management.tcp.ip = 127.0.0.1", "management.tcp.port = " + management)
                        .start();
                var demo = new Demo(
                        new DemoSettings(directory, SharedPrograms.POSTGRESQL, free.ports(), rabbit.uri(), null))) {
            demo.start(part -> {});
            int smtp = demo.mailbox().port();
            demo.mailbox().close();
            try (var statistics = statistics(demo);
                    var mails = FickleMailServer.on(smtp);
                    var stranger = PlainConnection.open(demo.broker(), "audit")) {
                stranger.createChannel().queueDeclare("audit.queue", true, false, false, Map.of());
                stranger.createChannel().queueBind("audit.queue", "user.events", "#");
                mails.answerNext("550 5.1.1 no such mailbox");
                demo.client().register("ada@example.org", "Ada", "who-breaks");

                var planned = planned(contracts);
                var told = await().until(
                                () -> ask(demo, planned, management),
                                answer -> answer.contains("dead letters") && answer.contains("statistics.user"));

                assertThat(told)
                        .containsPattern("audit.queue .* unknown +it gets the messages, and nobody has announced")
                        .containsPattern(
                                "email.user.created.queue .* breaks +\\$.name: a required component is missing")
                        .containsPattern("statistics.user.created.queue .* fine")
                        .containsPattern("1.0.0 +email_service_tidings +dead letters of email.user.created.queue +1")
                        .endsWith("exit code 3");
                assertThat(statistics.status()).isNotNull();
                var answer = told.substring(0, told.indexOf("exit code"));
                Files.createDirectories(Path.of("target", "observed"));
                Files.writeString(Path.of("target", "observed", "who-breaks.txt"), answer);
                assertThat(Files.readString(GUIDE)).contains(answer.strip());
            }
        }
    }
}
