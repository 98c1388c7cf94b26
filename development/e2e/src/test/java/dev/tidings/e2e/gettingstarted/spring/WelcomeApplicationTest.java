package dev.tidings.e2e.gettingstarted.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Tidings;
import dev.tidings.e2e.gettingstarted.WelcomePageTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;

/** The application of docs/guide/getting-started-spring.md does what the page says. */
@Tag("release-examples")
class WelcomeApplicationTest extends WelcomePageTest {

    @Test
    void the_spring_application_publishes_with_its_transaction() throws Exception {
        var application = new SpringApplicationBuilder(WelcomeApplication.class)
                .properties(
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "tidings.subscriptions.[email.user.created.queue].retry.attempts=1")
                .run(WelcomeApplication.settings(database));
        try (application) {
            int port =
                    ((WebServerApplicationContext) application).getWebServer().getPort();
            for (var email : new String[] {"ada@example.org", "no address"})
                assertThat(post(port, "{\"email\":\"" + email + "\",\"name\":\"Ada\"}"))
                        .isEqualTo(200);

            awaitOneDeadLetter(application.getBean(Tidings.class));
        }
    }

    private static int post(int port, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/users"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
