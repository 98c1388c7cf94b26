package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.cli.access.RunningDemo;
import dev.tidings.testkit.rabbit.FreePort;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./tidings demo --transport kafka}. */
@Tag("release-examples")
class DemoOnKafkaTest {
    private static Demo demo;

    @BeforeAll
    static void start(@TempDir Path directory) {
        demo = new Demo(World.settings(directory).on(Transport.KAFKA));
        demo.serveConsole(link -> {});
        demo.start(part -> {});
    }

    @AfterAll
    static void stop() {
        demo.close();
        assertThat(Ports.isTaken(demo.settings().ports().of(Part.KAFKA))).isFalse();
    }

    @Test
    void all_checks_of_once_hold() throws Exception {
        assertThat(Rehearsal.run(demo, event -> {})).isNotEmpty().allMatch(Screen.Check::holds);
    }

    @Test
    void the_doctor_of_the_console_sees_kafka() throws Exception {
        var link = demo.console().loginLink();
        var cookie = Http.get(link).header("Set-Cookie").split(";", 2)[0];
        var doctor = HttpRequest.newBuilder(link.resolve("/api/v1/doctor")).header("Cookie", cookie);

        await().untilAsserted(() -> assertThat(Http.send(doctor).response().body())
                .contains("Kafka", "bound to order.events", "order_service_tidings"));
    }

    @Test
    void the_tool_gets_the_address_of_kafka(@TempDir Path checkout) {
        demo.announceIn(checkout);

        assertThat(RunningDemo.find(checkout.toString(), Map.of()).addTo(Map.of()))
                .containsKeys("TIDINGS_DATABASE_URL", "TIDINGS_BROKER_KAFKA_SERVERS")
                .doesNotContainKey("TIDINGS_BROKER_URI");
    }

    @Test
    void the_watch_tells_when_kafka_does_not_answer() throws Exception {
        var told = new ArrayList<String>();
        for (var settings : List.of(demo.settings(), demo.settings().withPort(Part.KAFKA, FreePort.take())))
            try (var watch = new PartWatch(settings, demo.database(), null, change -> told.add(change.text()))) {
                for (int i = 0; i < 3; i++) watch.look();
            }

        assertThat(told).singleElement().asString().startsWith("Kafka has stopped answering");
    }

    @Test
    void its_data_is_refused_on_another_transport() {
        assertThatThrownBy(() -> FormerTransport.requireSame(demo.settings().on(Transport.RABBITMQ), demo.database()))
                .isInstanceOf(DemoException.class)
                .hasMessageContaining("--transport kafka");
    }
}
