package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(Parts.Extension.class)
class ConsoleCommandTest {

    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    private final StringWriter output = new StringWriter();
    private final HttpClient http = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
    private @Nullable Thread console;

    @AfterEach
    void stop() throws InterruptedException {
        http.close();
        if (console == null) return;
        console.interrupt();
        console.join();
    }

    @Test
    void the_printed_link_logs_in_with_the_name_and_the_role(Parts parts) throws Exception {
        var link = start(
                parts.atDatabase(), "--link", "--name", "Ada L.", "--role", "reader", "--schema", parts.freshSchema());

        assertThat(link.getHost()).isEqualTo("127.0.0.1");
        assertThat(send(HttpRequest.newBuilder(link))).contains("<strong>Ada L.</strong> <span>reader</span>");
    }

    @Test
    void each_database_has_its_own_variables_and_one_may_be_down(Parts parts) throws Exception {
        parts.execute("create database console_first");
        var url = parts.database().jdbcUrl();
        var operator = parts.atDatabase()
                .with("TIDINGS_DATABASE_URL", url.replaceFirst("/[^/]*$", "/console_first"))
                .with("TIDINGS_DATABASE_URL_2", url.replaceFirst("/[^/]*$", "/console_second"))
                .with("TIDINGS_DATABASE_USER_2", parts.database().user())
                .with("TIDINGS_DATABASE_PASSWORD_2", "not-the-password");

        var page = send(HttpRequest.newBuilder(start(operator, "--link")));

        assertThat(page)
                .contains("database console_second", "password authentication failed")
                .doesNotContain("not-the-password");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--no-link", "--role=operator"})
    void no_link_goes_to_a_log_and_the_token_creates_them(String option, Parts parts) throws Exception {
        var root = start(parts.atDatabase().with("TIDINGS_CONSOLE_TOKEN", TOKEN), option, "--schema", "absent");
        send(HttpRequest.newBuilder(root.resolve("login")).POST(BodyPublishers.noBody()));

        var answer = send(HttpRequest.newBuilder(root.resolve("api/v1/login-links"))
                .header("Authorization", "Bearer " + TOKEN)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"name\": \"Ada\"}")));

        assertThat(answer).contains(root + "login?key=");
        assertThat(output.toString()).doesNotContain("key=", TOKEN);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--port 0 | not a terminal",
                "--link --port 70000 | within 0 and 65535",
                "--port 0 --role boss | --role",
                "--port 0 --no-link | TIDINGS_CONSOLE_TOKEN",
                "--link --port 0 --schema No-Schema | --schema",
                "--link --port 0 --public-url ftp://localhost/ | public URL",
                "--link --port 0 --public-url http://ada:hush@localhost/ | without credentials",
                "--link --port 0 --public-url http://ada:hush^@localhost/ | --public-url"
            })
    void a_wrong_call_starts_nothing(String options, String complaint, Parts parts) {
        var outcome = parts.atDatabase().run(("console " + options).split(" "));

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains(complaint).doesNotContain("hush");
    }

    @Test
    void a_short_token_and_a_missing_database_are_refused(Parts parts) {
        var weak = parts.atDatabase().with("TIDINGS_CONSOLE_TOKEN", "hush");

        assertThat(weak.run("console", "--link", "--port", "0").err())
                .contains("at least 32 characters")
                .doesNotContain("hush");
        assertThat(Operator.withoutEnvironment()
                        .run("console", "--link", "--port", "0")
                        .err())
                .contains("This needs a database");
    }

    @Test
    void a_taken_port_is_a_failure_with_a_remedy(Parts parts) throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var outcome = parts.atDatabase().run("console", "--link", "--port", String.valueOf(taken.getLocalPort()));

            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.err()).contains("cannot listen on port", "→ Choose another --port");
        }
    }

    /** Returns the address that the console prints. */
    private URI start(Operator operator, String... options) {
        var arguments = new ArrayList<>(List.of("console", "--port", "0"));
        arguments.addAll(List.of(options));
        var writer = new PrintWriter(output, true);
        var tool = Launcher.commandLine(operator.environment()).setOut(writer).setErr(writer);
        console = Thread.ofPlatform().start(() -> tool.execute(arguments.toArray(String[]::new)));
        await().untilAsserted(() -> assertThat(output.toString()).contains("Ctrl-C"));
        return URI.create(output.toString().replaceFirst("(?s).*(http://\\S+).*", "$1"));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), BodyHandlers.ofString()).body();
    }
}
