package dev.tidings.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.tidings.cli.Operator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Health endpoints of services, in the format of Spring Boot Actuator. */
class ServiceHealthTest {

    private HttpServer service;

    @BeforeEach
    void start() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.start();
    }

    @AfterEach
    void stop() {
        service.stop(0);
    }

    @Test
    void an_open_circuit_breaker_is_a_warning() {
        answers(200, """
                {"status":"UP","components":{"tidings":{"status":"UP","details":{"broker":"RabbitMQ",
                 "circuitBreakers":{"mails.queue":"OPEN","other.queue":"CLOSED"}}}}}""");

        var outcome = doctor();

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.findings())
                .containsExactly("warning circuit-breaker-open queue mails.queue: its circuit breaker is OPEN, so its"
                        + " messages wait");
        assertThat(outcome.remedies().getFirst()).startsWith("Fix the service that its handlers call");
    }

    @Test
    void a_healthy_service_has_no_findings() {
        answers(200, """
                {"status":"UP","components":{"tidings":{"status":"UP","details":{"broker":"RabbitMQ",
                 "circuitBreakers":{"mails.queue":"CLOSED"}}}}}""");

        assertThat(doctor().exitCode()).isZero();
    }

    @Test
    void work_for_a_person_is_a_warning() {
        answers(200, """
                {"status":"UP","components":{"tidings":{"status":"ATTENTION","details":{"broker":"RabbitMQ",
                 "stuckSagas":{"order":"2"},"heldMessages":{"order.placed":"1, because: ACCESS_REFUSED"}}}}}""");

        var outcome = doctor();

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.findings("service-unhealthy")).isEmpty();
        assertThat(outcome.findings("service-attention"))
                .hasSize(2)
                .allMatch(found -> found.startsWith("warning service-attention service http://"))
                .anyMatch(found -> found.endsWith(": stuckSagas: order: 2"))
                .anyMatch(found -> found.endsWith(": heldMessages: order.placed: 1, because: ACCESS_REFUSED"));
    }

    @Test
    void a_stuck_handler_leads_to_the_log_of_its_service() {
        answers(200, """
                {"status":"UP","components":{"tidings":{"status":"ATTENTION","details":{"broker":"RabbitMQ",
                 "stuckHandlers":{"mails.queue":2}}}}}""");

        var outcome = doctor();

        assertThat(outcome.findings())
                .singleElement()
                .asString()
                .startsWith("warning handlers-stuck service http://")
                .endsWith(": handlers of mails.queue that do not return: 2");
        assertThat(outcome.remedies().getFirst()).contains("log", "timeout").doesNotContain("TIDINGS_DATABASE_URL");
    }

    @Test
    void a_failing_tick_leads_to_the_log_of_its_service() {
        answers(200, """
                {"status":"UP","components":{"tidings":{"status":"ATTENTION","details":{"broker":"RabbitMQ",
                 "failingTicks":{"report":"tick 2026-01-01T02:00:00Z: no calendar"}}}}}""");

        var outcome = doctor();

        assertThat(outcome.findings())
                .singleElement()
                .asString()
                .startsWith("warning tick-fails service http://")
                .endsWith(": recurring message report is not published: tick 2026-01-01T02:00:00Z: no calendar");
        assertThat(outcome.remedies().getFirst()).contains("log").doesNotContain("TIDINGS_DATABASE_URL");
    }

    @Test
    void a_refusal_of_the_broker_is_an_error() {
        answers(200, """
                {"status":"UP","components":{"tidings":{"status":"ATTENTION","details":{"broker":"RabbitMQ",
                 "conditions":[{"about":"queue mails.queue","reason":"403 ACCESS_REFUSED","remedy":"Give it"}]}}}}""");

        var outcome = doctor();

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.findings()).hasSize(1);
        assertThat(outcome.findings("broker-refuses"))
                .singleElement()
                .asString()
                .endsWith(": queue mails.queue: 403 ACCESS_REFUSED");
        assertThat(outcome.remedies().getFirst()).isEqualTo("Give it");
    }

    @Test
    void a_service_that_is_down_is_an_error() {
        answers(503, """
                {"status":"DOWN","components":{"tidings":{"status":"DOWN","details":{"reason":"connection refused"}}}}""");

        assertThat(doctor().findings("service-unhealthy"))
                .singleElement()
                .asString()
                .endsWith(": Tidings is DOWN: connection refused");
    }

    @Test
    void hidden_health_details_are_a_warning() {
        answers(200, "{\"status\":\"UP\"}");

        assertThat(doctor().findings("health-hidden")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>not here</html>", "[]", "", "{\"error\":\"Not Found\"}"})
    void another_answer_than_health_is_an_error(String body) {
        answers(404, body);

        assertThat(doctor().findings("service-unreachable")).hasSize(1);
    }

    @Test
    void a_service_name_may_contain_an_underscore() {
        answers(200, """
                {"status":"UP","components":{"tidings":{"status":"UP","details":{"broker":"RabbitMQ"}}}}""");

        var address =
                "http://" + ComposeNames.SERVICE + ":" + service.getAddress().getPort() + "/actuator/health";
        var outcome = Operator.withoutEnvironment().doctor("--health", address);

        assertThat(outcome.findings()).isEmpty();
        assertThat(outcome.notes()).containsExactly("service-unhealthy service " + address + ": up");
    }

    @Test
    void an_unreachable_service_is_an_error() {
        var outcome = Operator.withoutEnvironment().doctor("--health", "http://127.0.0.1:9/actuator/health");

        assertThat(outcome.findings("service-unreachable")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:3002",
                "ftp://127.0.0.1/health",
                "http://user:geheim@127.0.0.1/health",
                "http://user:geheim@user_service/health",
                "http://"
            })
    void an_invalid_health_url_is_refused_without_repeating_it(String url) {
        var outcome = Operator.withoutEnvironment().run("doctor", "--health", url);

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.out() + outcome.err())
                .contains("--health must be http")
                .doesNotContain("geheim");
    }

    private void answers(int status, String body) {
        service.createContext("/actuator/health", exchange -> {
            var bytes = body.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
    }

    private Operator.Outcome doctor() {
        return Operator.withoutEnvironment()
                .doctor("--health", "http://127.0.0.1:" + service.getAddress().getPort() + "/actuator/health");
    }
}
