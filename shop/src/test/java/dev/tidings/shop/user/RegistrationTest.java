package dev.tidings.shop.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import dev.tidings.shop.demo.Http;
import dev.tidings.shop.demo.Http.Answer;
import dev.tidings.shop.demo.ServiceDatabase;
import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.jdbc.JdbcTestUtils;

@SpringBootTest(webEnvironment = RANDOM_PORT, properties = "spring.config.name=shop,user-service")
@ContextConfiguration(initializers = ServiceDatabase.class)
@AutoConfigureTidings
@Tag("release-examples")
class RegistrationTest {

    private static final String A = "a".repeat(64);

    @Autowired
    TestMessages messages;

    @Autowired
    JdbcTemplate jdbc;

    @Value("http://127.0.0.1:${local.server.port}/users")
    URI users;

    @Test
    void a_user_is_stored_and_published() throws Exception {
        var email = newAddress();
        var answer = Http.post(users, json(email, "  Ada Lovelace "));

        assertThat(answer.status()).isEqualTo(201);
        assertThat(answer.field("email")).isEqualTo(email);
        assertThat(answer.field("name")).isEqualTo("Ada Lovelace");
        assertThat(answer.json().propertyNames()).containsExactlyInAnyOrder("id", "email", "name", "createdAt");
        var stored = Http.get(users.resolve(answer.header("Location")));
        assertThat(stored.status()).isEqualTo(200);
        assertThat(stored.json()).isEqualTo(answer.json());
        assertThat(messages.publishedMessages(UserCreated.class))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.subject()).isEqualTo(answer.field("id"));
                    assertThat(event.data())
                            .isEqualTo(new UserCreated(UUID.fromString(answer.field("id")), email, "Ada Lovelace"));
                });
    }

    @ParameterizedTest
    @MethodSource
    void an_invalid_field_is_named_and_changes_nothing(String body, String field) throws Exception {
        assertNothingHappens(() -> {
            var answer = Http.post(users, body);
            assertThat(answer.status()).isEqualTo(400);
            assertProblem(answer);
            assertThat(answer.json().path("errors").path(0).path("field").asString())
                    .isEqualTo(field);
        });
    }

    static Stream<Arguments> an_invalid_field_is_named_and_changes_nothing() {
        var name = ",\"name\":\"Ada\"}";
        var emails = Stream.of(
                        "plain",
                        "@example.org",
                        "ada@",
                        "ada@localhost",
                        "a@b@example.org",
                        "a da@example.org",
                        " ada@example.org",
                        "ada@example.org ",
                        "ada@exam ple.org",
                        "ada@example..org",
                        "ada@.org",
                        "ada@-example.org",
                        ".ada@example.org",
                        "\\\"a b\\\"@example.org",
                        "ada@[127.0.0.1]",
                        "ada\\r\\nBcc: x@example.org",
                        "ada\\u0000@example.org",
                        "ädä@example.org",
                        "<ada@example.org>",
                        "a,b@example.org",
                        "a" + A + "@example.org",
                        "",
                        "a@" + (A.substring(1) + ".").repeat(4) + "org")
                .map(email -> Arguments.of("{\"email\":\"" + email + "\"" + name, "email"));
        var types = Stream.of("1", "true", "null", "{}", "[]", "[\"ada@example.org\"]")
                .map(email -> Arguments.of("{\"email\":" + email + name, "email"));
        var email = "{\"email\":\"ada@example.org\",\"name\":";
        var names = Stream.of(
                        "\"\"",
                        "\"  \"",
                        "\"" + "é".repeat(201) + "\"",
                        "\"a\\u0000b\"",
                        "\"a\\nb\"",
                        "\"a\\tb\"",
                        "\"a\\u007fb\"",
                        "\"a\\u0085b\"",
                        "\"a\\u2028b\"",
                        "\"a\\ud800b\"",
                        "1",
                        "1.5",
                        "false",
                        "null",
                        "{}",
                        "[]")
                .map(value -> Arguments.of(email + value + "}", "name"));
        var missing = Stream.of(
                Arguments.of("{\"name\":\"Ada\"}", "email"), Arguments.of("{\"email\":\"ada@example.org\"}", "name"));
        return Stream.of(emails, types, names, missing).flatMap(all -> all);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "null",
                "[]",
                "\"ada@example.org\"",
                "{\"email\":\"ada@example.org\",\"name\":\"Ada\"} x",
                "{\"email\":\"ada@example.org\",\"email\":\"eve@example.org\",\"name\":\"Ada\"}",
                "{'email':'ada@example.org','name':'Ada'}",
                "{\"email\":\"ada@example.org\",\"name\":\"A\nB\"}"
            })
    void a_body_without_json_object_changes_nothing(String body) throws Exception {
        assertNothingHappens(() -> {
            var answer = Http.post(users, body);
            assertThat(answer.status()).isEqualTo(400);
            assertProblem(answer);
        });
    }

    @Test
    void json_nested_ten_thousand_deep_is_refused() throws Exception {
        var body = "{\"email\":\"ada@example.org\",\"name\":\"Ada\",\"x\":" + "[".repeat(10_000) + "]".repeat(10_000)
                + "}";
        assertNothingHappens(() -> {
            var answer = Http.post(users, body);
            assertThat(answer.status()).isEqualTo(400);
            assertProblem(answer);
        });
    }

    @Test
    void two_wrong_fields_are_both_named() throws Exception {
        var answer = Http.post(users, "{\"email\":\"x\",\"name\":\"\"}");

        assertThat(answer.json().path("errors").findValuesAsString("field")).containsExactlyInAnyOrder("email", "name");
    }

    @Test
    void unknown_fields_are_ignored() throws Exception {
        var body = "{\"email\":\"" + newAddress() + "\",\"name\":\"Ada\",\"colour\":{\"r\":1}}";
        assertThat(Http.post(users, body).status()).isEqualTo(201);
    }

    @Test
    void a_name_may_have_two_hundred_characters() throws Exception {
        var name = "🐎".repeat(200);
        var answer = Http.post(users, json(newAddress(), name));

        assertThat(answer.status()).isEqualTo(201);
        assertThat(answer.field("name")).isEqualTo(name);
    }

    @Test
    void one_address_has_one_user_regardless_of_case() throws Exception {
        var email = newAddress();
        assertThat(Http.post(users, json(email, "Ada")).status()).isEqualTo(201);

        assertNothingHappens(() -> {
            for (var again : new String[] {email, email.toUpperCase(Locale.ROOT)}) {
                var answer = Http.post(users, json(again, "Eve"));
                assertThat(answer.status()).isEqualTo(409);
                assertProblem(answer);
            }
        });
    }

    /** The database received the commit, but the connection ended before its answer. The user may have been stored. */
    @Test
    void an_unanswered_commit_is_reported_as_uncertain() throws Exception {
        jdbc.execute("""
            create function user_service.cut() returns trigger language plpgsql as
            $$ begin perform pg_terminate_backend(pg_backend_pid()); return null; end $$;
            create constraint trigger cut after insert on user_service.users deferrable initially deferred
               for each row when (new.email like 'cut%') execute function user_service.cut()""");
        try {
            var answer = Http.post(users, json("cut" + newAddress(), "Ada"));

            assertThat(answer.status()).isEqualTo(503);
            assertProblem(answer);
            assertThat(answer.field("detail")).contains("may have been stored");
        } finally {
            jdbc.execute("drop function user_service.cut() cascade");
        }
    }

    @Test
    void a_body_above_64_KiB_is_refused() throws Exception {
        var body = json(newAddress(), "Ada") + " ".repeat(64 * 1024);
        assertNothingHappens(() -> {
            for (var publisher : new HttpRequest.BodyPublisher[] {BodyPublishers.ofString(body), Http.inChunks(body)}) {
                var answer = Http.send(HttpRequest.newBuilder(users)
                        .header("Content-Type", "application/json")
                        .POST(publisher));
                assertThat(answer.status()).isEqualTo(413);
                assertProblem(answer);
            }
        });
    }

    @Test
    void a_body_of_64_KiB_is_accepted() throws Exception {
        var json = json(newAddress(), "Ada");
        var body = json + " ".repeat(64 * 1024 - json.length());
        var answer = Http.send(HttpRequest.newBuilder(users)
                .header("Content-Type", "application/json; charset=utf-8")
                .POST(Http.inChunks(body)));
        assertThat(answer.status()).isEqualTo(201);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "application/x-www-form-urlencoded", "application/xml", ""})
    void another_media_type_is_refused(String type) throws Exception {
        var request = HttpRequest.newBuilder(users).POST(BodyPublishers.ofString(json(newAddress(), "Ada")));
        assertNothingHappens(() -> {
            var answer = Http.send(type.isEmpty() ? request : request.header("Content-Type", type));
            assertThat(answer.status()).isEqualTo(415);
            assertProblem(answer);
        });
    }

    @Test
    void a_wrong_method_and_an_unknown_path_are_problems() throws Exception {
        var put = Http.send(HttpRequest.newBuilder(users).PUT(BodyPublishers.ofString("{}")));
        assertThat(put.status()).isEqualTo(405);
        assertThat(put.header("Allow")).contains("POST");
        assertProblem(put);
        var unknown = Http.get(users.resolve("/nothing"));
        assertThat(unknown.status()).isEqualTo(404);
        assertProblem(unknown);
    }

    @Test
    void malformed_http_is_answered_with_a_problem() throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), users.getPort())) {
            socket.getOutputStream()
                    .write("GET /users?limit=[ HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            var answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(answer).startsWith("HTTP/1.1 400").contains("application/problem+json", "\"status\":400");
        }
    }

    @Test
    void an_unknown_or_malformed_id_is_a_problem() throws Exception {
        var unknown = Http.get(URI.create(users + "/" + UUID.randomUUID()));
        assertThat(unknown.status()).isEqualTo(404);
        assertProblem(unknown);
        var malformed = Http.get(URI.create(users + "/1"));
        assertThat(malformed.status()).isEqualTo(400);
        assertProblem(malformed);
    }

    @Test
    void pages_follow_one_another_without_gap_or_repetition() throws Exception {
        for (int i = 0; i < 5; i++) Http.post(users, json(newAddress(), "Page " + i));

        var ids = new ArrayList<String>();
        var next = "/users?limit=2";
        while (!next.isEmpty()) {
            var page = Http.get(users.resolve(next));
            assertThat(page.status()).isEqualTo(200);
            assertThat(page.json().path("users").size()).isBetween(1, 2);
            page.json().path("users").forEach(user -> ids.add(user.path("id").asString()));
            next = page.json().path("next").asString("");
        }
        assertThat(ids).doesNotHaveDuplicates().hasSize(storedUsers());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "limit=0",
                "limit=101",
                "limit=-1",
                "limit=x",
                "after=x",
                "after=0198c0de-0000-7000-8000-000000000000"
            })
    void a_page_out_of_bounds_is_refused(String query) throws Exception {
        var answer = Http.get(URI.create(users + "?" + query));
        assertThat(answer.status()).isEqualTo(400);
        assertProblem(answer);
    }

    @Test
    void the_openapi_document_names_the_operations() throws Exception {
        var paths = Http.get(users.resolve("/openapi")).json().path("paths");

        assertThat(paths.path("/users").path("post").path("operationId").asString())
                .isEqualTo("registerUser");
        assertThat(paths.path("/users").path("get").path("operationId").asString())
                .isEqualTo("listUsers");
        assertThat(paths.path("/users/{id}").path("get").path("operationId").asString())
                .isEqualTo("getUser");
        assertThat(paths.path("/users").path("post").path("responses").propertyNames())
                .containsExactlyInAnyOrder("201", "400", "409", "413", "415", "503");
    }

    @Test
    void health_is_public_but_the_environment_is_not() throws Exception {
        assertThat(Http.get(users.resolve("/actuator/health")).field("status")).isEqualTo("UP");
        assertThat(Http.get(users.resolve("/actuator/env")).status()).isEqualTo(404);
    }

    private void assertNothingHappens(Attempt attempt) throws Exception {
        var published = messages.published();
        int stored = storedUsers();
        attempt.run();
        assertThat(storedUsers()).isEqualTo(stored);
        assertThat(messages.published()).isEqualTo(published);
    }

    private int storedUsers() {
        return JdbcTestUtils.countRowsInTable(jdbc, "user_service.users");
    }

    private static void assertProblem(Answer answer) {
        assertThat(answer.header("Content-Type")).startsWith("application/problem+json");
        assertThat(answer.header("X-Correlation-Id")).isNotEmpty();
        assertThat(answer.field("title")).isNotEmpty();
        assertThat(answer.field("detail")).isNotEmpty().doesNotContain("tidings.", "java", "jackson");
        assertThat(answer.json().path("status").asInt()).isEqualTo(answer.status());
        assertThat(answer.json().path("type").isMissingNode()).isFalse();
    }

    private static String newAddress() {
        return "u" + UUID.randomUUID() + "@example.org";
    }

    private static String json(String email, String name) {
        return "{\"email\":\"" + email + "\",\"name\":\"" + name + "\"}";
    }

    private interface Attempt {
        void run() throws Exception;
    }
}
