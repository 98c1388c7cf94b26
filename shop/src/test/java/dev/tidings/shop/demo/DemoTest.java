package dev.tidings.shop.demo;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.cli.access.RunningDemo;
import dev.tidings.cli.explain.ExplainCommand;
import dev.tidings.cli.unhandled.DeadLetterCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@ExtendWith(World.Extension.class)
@Tag("faults")
class DemoTest {

    @Test
    void users_are_greeted_and_orders_end_as_they_should(World world) throws Exception {
        assertThat(Rehearsal.run(world.demo(), event -> {}))
                .isNotEmpty()
                .allSatisfy(
                        check -> assertThat(check.holds()).as(check.toString()).isTrue());
    }

    @Test
    void the_shelves_are_filled_and_a_second_start_keeps_the_stock(World world) throws Exception {
        var shop = world.demo().client();
        Shelves.fill(shop);
        assertThat(shop.product("tea-darjeeling").path("available").asInt()).isPositive();
        shop.stock("teapot", 7, 4000, 0);
        shop.stock("mug", 0, 900, 0);

        Shelves.fill(shop);

        assertThat(shop.product("teapot").path("available").asInt()).isEqualTo(7);
        assertThat(shop.product("mug").path("available").asInt()).isEqualTo(Shelves.FULL);
        assertThat(shop.product("mug").path("unitPrice").asInt()).isEqualTo(900);
    }

    @Test
    void the_traffic_causes_trouble_that_the_tool_finds_and_repairs(World world, @TempDir Path checkout)
            throws Exception {
        var demo = world.demo();
        demo.announceIn(checkout);
        var tool = new Operator(RunningDemo.find(checkout.toString(), Map.of()).addTo(Map.of()));
        var ids = new HashMap<String, String>();
        var traffic = new Traffic(demo.client(), demo.mailbox(), trouble -> ids.put(trouble.kind(), trouble.id()));
        for (int step = 0; step < 5; step++) traffic.step();
        assertThat(ids).containsOnlyKeys("dead letter", "compensation", "retry", "stuck saga");

        tool.awaitStory(ids.get("compensation"), "COMPENSATED", "inventory.release");
        tool.awaitStory(ids.get("retry"), "451");
        tool.awaitStory(ids.get("dead letter"), "552", "waits for a person");
        tool.awaitStory(ids.get("stuck saga"), "STUCK");

        demo.mailbox().clear();
        tool.replay(ids.get("dead letter"));
        world.askSaga(requireNonNull(ids.get("stuck saga")), "RESUME");

        tool.awaitStory(ids.get("dead letter"), "replayed", "email.sent");
        tool.awaitStory(ids.get("stuck saga"), "is CANCELLED", "email.sent");
        tool.awaitStory(ids.get("retry"), "email.sent");
    }

    @Test
    void the_console_shows_all_services_and_prints_a_new_link_on_request(World world) throws Exception {
        var printed = new CopyOnWriteArrayList<URI>();
        try (var console =
                DemoConsole.start(0, world.demo().database(), world.demo().broker(), null, printed::add)) {
            var root = console.loginLink().resolve("/");
            assertThat(Http.get(root).status()).isEqualTo(401);

            Http.post(root.resolve("login"), "");
            var cookie = Http.get(printed.getFirst()).header("Set-Cookie").split(";", 2)[0];

            var flow = HttpRequest.newBuilder(root.resolve("api/v1/flow")).header("Cookie", cookie);
            await().untilAsserted(() -> assertThat(Http.send(flow).response().body())
                    .contains("order_service_tidings", "payment_service_tidings", "email.order.queue"));
        }
    }

    @Test
    void a_taken_port_of_the_console_names_the_option(@TempDir Path directory) throws Exception {
        try (var squatter = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var demo = new Demo(World.settings(directory).withPort(Part.CONSOLE, squatter.getLocalPort()))) {
            demo.serveConsole(link -> {});

            assertThatThrownBy(() -> demo.start(part -> {}))
                    .hasMessageContainingAll("port " + squatter.getLocalPort() + " (console)", "--console-port");
        }
    }

    @Test
    void a_database_that_was_used_with_a_broker_is_refused_without_one(World world, @TempDir Path directory) {
        var free = World.settings(directory);
        var settings = new DemoSettings(
                directory, free.programs(), free.ports(), null, world.demo().database());
        try (var demo = new Demo(settings.on(Transport.POSTGRES))) {
            assertThatThrownBy(() -> demo.start(part -> {}))
                    .isInstanceOf(DemoException.class)
                    .hasMessageContainingAll("TIDINGS_DATABASE_URL", "--transport rabbitmq");
        }
    }

    private record Operator(Map<String, String> variables) {

        void awaitStory(@Nullable String id, String... facts) {
            await().untilAsserted(() -> assertThat(
                            run(new CommandLine(new ExplainCommand(variables, InstantSource.system())), id))
                    .contains(facts));
        }

        void replay(@Nullable String subject) {
            run(
                    DeadLetterCommand.commandLine(variables),
                    "replay",
                    "--subject=" + subject,
                    "--schema=email_service_tidings");
        }

        private static String run(CommandLine command, @Nullable String... arguments) {
            var out = new StringWriter();
            command.setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(arguments);
            return out.toString();
        }
    }

    @Test
    void the_watch_tells_when_a_part_stops_and_when_it_is_back(World world, @TempDir Path directory) throws Exception {
        var access = world.demo().database();
        var told = new ArrayList<String>();
        world.execute("create database watched");
        var watched = new DatabaseAccess(
                access.jdbcUrl().replaceFirst("[^/]+$", "watched"), access.user(), access.password());
        var ports = World.settings(directory).ports();
        var settings = new DemoSettings(directory, directory, ports, null, null);
        var broker = URI.create("amqp://guest:guest@127.0.0.1:" + ports.of(Part.BROKER));
        try (var watch = new PartWatch(settings, watched, broker, change -> told.add(change.text()))) {
            watch.look();
            assertThat(told).as("after one miss").isEmpty();
            watch.look();
            assertThat(told).hasSize(8).noneMatch(text -> text.contains("database"));
            assertThat(told)
                    .anyMatch(text -> text.startsWith("The broker has stopped"))
                    .anyMatch(text -> text.startsWith("The mail sink has stopped"))
                    .anyMatch(text -> text.startsWith("order-service has stopped"));
            told.clear();

            world.execute("drop database watched with (force)");
            for (int i = 0; i < 3; i++) watch.look();
            assertThat(told).singleElement().asString().startsWith("The database has stopped answering.");
            told.clear();

            world.execute("create database watched");
            try (var mails = Mailbox.start(ports.of(Part.SMTP))) {
                assertThat(mails.port()).isEqualTo(ports.of(Part.SMTP));
                watch.look();
            }
            assertThat(told).containsExactly("The database is back.", "The mail sink is back.");
        }
    }

    @Test
    void the_watch_is_silent_while_all_parts_answer(World world) throws Exception {
        var demo = world.demo();
        var told = new ArrayList<PartWatch.Change>();
        try (var watch = new PartWatch(demo.settings(), demo.database(), demo.broker(), told::add)) {
            for (int i = 0; i < 3; i++) watch.look();
        }

        assertThat(told).isEmpty();
    }

    @Test
    void a_demo_with_one_failed_check_ends_with_three() {
        var holds = new Screen.Check("3 mails", "3", true);
        var fails = new Screen.Check("3 mails", "2", false);

        assertThat(DemoCommand.exitCode(List.of(holds, holds))).isZero();
        assertThat(DemoCommand.exitCode(List.of(holds, fails))).isEqualTo(3);
    }

    @Test
    void a_taken_port_is_reported_before_anything_starts(@TempDir Path directory) throws Exception {
        var settings = World.settings(directory);
        try (var squatter = new ServerSocket(settings.ports().of(Part.EMAILS), 1, InetAddress.getLoopbackAddress());
                var demo = new Demo(settings)) {
            assertThat(squatter.isBound()).isTrue();
            assertThatThrownBy(() -> demo.start(part -> {}))
                    .isInstanceOf(DemoException.class)
                    .hasMessageContainingAll("port " + settings.ports().of(Part.EMAILS), "email-service");
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void fresh_deletes_only_the_data_of_the_parts(@TempDir Path directory) throws Exception {
        var settings = DemoSettings.of(directory, Map.of());
        var elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Files.writeString(elsewhere.resolve("mine"), "");
        Files.createDirectories(settings.brokerDirectory().resolve("store"));
        Files.createSymbolicLink(settings.brokerDirectory().resolve("link"), elsewhere);

        DemoState.of(settings).wipe();

        assertThat(settings.brokerDirectory()).doesNotExist();
        assertThat(elsewhere.resolve("mine")).exists();
    }

    @Test
    void real_parts_come_from_the_environment(@TempDir Path directory) {
        var settings = DemoSettings.of(
                directory,
                Map.of(
                        "TIDINGS_BROKER_URI", "amqp://user:secret@127.0.0.1:5672",
                        "TIDINGS_DATABASE_URL", "jdbc:postgresql://127.0.0.1:5432/shop?password=secret",
                        "TIDINGS_DATABASE_USER", "shop",
                        "TIDINGS_DATABASE_PASSWORD", "secret"));

        assertThat(settings.isOnRealParts()).isTrue();
        assertThat(settings.broker()).isEqualTo(URI.create("amqp://user:secret@127.0.0.1:5672"));
        assertThat(String.valueOf(settings.database())).doesNotContain("secret");
    }

    @Test
    void a_broker_host_may_contain_an_underscore(@TempDir Path directory) {
        var settings =
                DemoSettings.of(directory, Map.of("TIDINGS_BROKER_URI", "amqp://user:secret@rabbit_1:5673/shop"));

        assertThat(settings.broker()).isEqualTo(URI.create("amqp://user:secret@rabbit_1:5673/shop"));
    }

    @Test
    void errors_about_settings_do_not_reveal_passwords(@TempDir Path directory) {
        assertThatThrownBy(() -> DemoSettings.of(directory, Map.of("TIDINGS_BROKER_URI", "http://u:secret@127.0.0.1")))
                .isInstanceOf(DemoException.class)
                .hasMessageContaining("TIDINGS_BROKER_URI")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(
                        () -> DemoSettings.of(directory, Map.of("TIDINGS_BROKER_URI", "amqp://u:p@secret#w@127.0.0.1")))
                .isInstanceOf(DemoException.class)
                .hasMessageContainingAll("TIDINGS_BROKER_URI", "# is %23")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() ->
                        DemoSettings.of(directory, Map.of("TIDINGS_DATABASE_URL", "jdbc:postgresql://127.0.0.1/shop")))
                .isInstanceOf(DemoException.class)
                .hasMessageContainingAll("TIDINGS_DATABASE_USER", "TIDINGS_DATABASE_PASSWORD");
    }
}
