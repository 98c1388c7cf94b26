package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.cli.access.RunningDemo;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./tidings demo --transport postgres}. */
@Tag("release-examples")
class DemoOnPostgresTest {

    private static Demo demo;

    @BeforeAll
    static void start(@TempDir Path directory) {
        demo = new Demo(World.settings(directory).on(Transport.POSTGRES));
        demo.serveConsole(link -> {});
        demo.start(part -> {});
    }

    @AfterAll
    static void stop() {
        demo.close();
    }

    @Test
    void all_checks_of_once_hold_without_a_broker() throws Exception {
        assertThat(Rehearsal.run(demo, event -> {}))
                .isNotEmpty()
                .allSatisfy(
                        check -> assertThat(check.holds()).as(check.toString()).isTrue());
        assertThat(demo.settings().brokerDirectory()).doesNotExist();
    }

    @Test
    void the_console_shows_the_services() throws Exception {
        var link = demo.console().loginLink();
        var cookie = Http.get(link).header("Set-Cookie").split(";", 2)[0];

        var flow = HttpRequest.newBuilder(link.resolve("/api/v1/flow")).header("Cookie", cookie);
        await().untilAsserted(() -> assertThat(Http.send(flow).response().body())
                .contains("order_service_tidings", "payment_service_tidings", "email.order.queue"));
    }

    @Test
    void the_tool_gets_only_the_database(@TempDir Path checkout) {
        demo.announceIn(checkout);

        assertThat(RunningDemo.find(checkout.toString(), Map.of()).addTo(Map.of()))
                .containsKey("TIDINGS_DATABASE_URL")
                .doesNotContainKey("TIDINGS_BROKER_URI");
    }

    @Test
    void the_watch_does_not_miss_a_broker() throws Exception {
        var told = new ArrayList<PartWatch.Change>();
        try (var watch = new PartWatch(demo.settings(), demo.database(), null, told::add)) {
            for (int i = 0; i < 3; i++) watch.look();
        }

        assertThat(told).isEmpty();
    }

    @Test
    void its_data_is_refused_with_a_broker() {
        assertThatThrownBy(() -> FormerTransport.requireSame(demo.settings().on(Transport.RABBITMQ), demo.database()))
                .isInstanceOf(DemoException.class)
                .hasMessageContainingAll("--transport postgres", "--directory", "--fresh");
    }
}
