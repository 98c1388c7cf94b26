package dev.tidings.shop.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.shop.demo.Http;
import dev.tidings.shop.demo.World;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** user-service and email-service together, on a real broker. */
@ExtendWith(World.Extension.class)
@Tag("faults")
class RegistrationToMailTest {

    private static final String TRACE_ID = "0af7651916cd43dd8448eb211c80319c";

    @Test
    void events_and_mail_carry_the_correlation_of_the_request(World world) throws Exception {
        var email = UUID.randomUUID() + "@example.org";
        var correlation = "test-" + UUID.randomUUID();
        var answer = Http.post(
                world.users(),
                "{\"email\":\"" + email + "\",\"name\":\"Ada\"}",
                "X-Correlation-Id",
                correlation,
                "traceparent",
                "00-" + TRACE_ID + "-b7ad6b7169203331-01");

        var mail = await().until(() -> world.mailsTo(email), mails -> !mails.isEmpty())
                .getFirst();
        var created = eventOf(world, "user.created", answer.field("id"));
        var sent = eventOf(world, "email.sent", answer.field("id"));
        assertThat(answer.header("X-Correlation-Id")).isEqualTo(correlation);
        assertThat(created.path("correlationid").asString()).isEqualTo(correlation);
        assertThat(mail.getHeader("X-Correlation-Id")).containsExactly(correlation);
        assertThat(sent.path("correlationid").asString()).isEqualTo(correlation);
        assertThat(sent.path("causationid").asString())
                .isEqualTo(created.path("id").asString());
        assertThat(created.path("traceparent").asString()).contains(TRACE_ID);
        assertThat(mail.getHeader("traceparent")[0]).contains(TRACE_ID);
        assertThat(sent.path("traceparent").asString()).contains(TRACE_ID);
    }

    private static JsonNode eventOf(World world, String type, String user) {
        return await().until(
                        () -> world.events(type).stream()
                                .filter(event ->
                                        event.path("subject").asString().equals(user))
                                .toList(),
                        events -> !events.isEmpty())
                .getFirst();
    }
}
