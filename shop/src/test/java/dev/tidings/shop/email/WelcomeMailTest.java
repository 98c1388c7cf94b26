package dev.tidings.shop.email;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.shop.demo.Http;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spring.test.TestMessages;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.net.URI;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;

@EmailServiceTest
@Tag("faults")
class WelcomeMailTest {

    @Autowired
    TestMessages messages;

    @Autowired
    FickleMailServer server;

    @Value("http://127.0.0.1:${local.server.port}/emails")
    URI emails;

    private final UUID user = UUID.randomUUID();
    private final String email = "m" + user + "@example.org";

    @BeforeEach
    void resetMailServer() {
        server.reset();
    }

    @Test
    void a_welcome_mail_has_text_and_html_parts() throws Exception {
        messages.deliver(new UserCreated(user, email, "Zoë <b>\"O'Neill\"</b> & 🐎"));

        var mail = onlyMail();
        var parts = (MimeMultipart) mail.getContent();
        assertThat(mail.getContentType()).startsWith("multipart/alternative");
        assertThat(parts.getCount()).isEqualTo(2);
        assertThat(parts.getBodyPart(0).getContentType()).isEqualToIgnoringCase("text/plain; charset=UTF-8");
        assertThat(parts.getBodyPart(0).getContent().toString()).contains("Hello Zoë <b>\"O'Neill\"</b> & 🐎,");
        assertThat(parts.getBodyPart(1).getContentType()).isEqualToIgnoringCase("text/html; charset=UTF-8");
        assertThat(parts.getBodyPart(1).getContent().toString())
                .contains("Hello Zoë &lt;b&gt;&quot;O&#39;Neill&quot;&lt;/b&gt; &amp; 🐎,")
                .doesNotContain("<b>");
        assertThat(mail.getFrom()[0]).hasToString("shop@tidings.example");
        assertThat(mail.getSubject()).isEqualTo("Welcome to the Tidings shop");
        assertThat(mail.getAllRecipients()).singleElement().hasToString(email);
    }

    @Test
    void a_sent_mail_is_listed_and_published() throws Exception {
        var created = messages.deliver(new UserCreated(user, email, "Ada"));

        var mail = onlyMail();
        var list = Http.get(URI.create(emails + "?recipient=" + email.toUpperCase(Locale.ROOT)));
        assertThat(list.status()).isEqualTo(200);
        assertThat(list.json().path("emails").size()).isOne();
        var listed = list.json().path("emails").path(0);
        assertThat(listed.propertyNames())
                .containsExactlyInAnyOrder("recipient", "type", "sentAt", "messageId", "correlationId");
        assertThat(listed.path("recipient").asString()).isEqualTo(email);
        assertThat(listed.path("type").asString()).isEqualTo("welcome");
        assertThat(listed.path("messageId").asString())
                .isEqualTo(mail.getMessageID())
                .isEqualTo("<" + created.id() + "@tidings.example>");
        var sentAt = Instant.parse(listed.path("sentAt").asString());
        assertThat(messages.published()).containsExactly(new EmailSent(user, "welcome", email, sentAt));
    }

    @Test
    void a_duplicate_event_leads_to_one_mail() {
        var created = messages.deliver(new UserCreated(user, email, "Ada"));
        messages.awaitHandled();

        messages.deliverAgain(created);

        assertThat(messages.publishedMessages(EmailSent.class))
                .extracting(Message::causationId)
                .containsExactly(created.id());
        assertThat(server.taken()).isOne();
    }

    @Test
    void a_plain_envelope_leads_to_a_mail() throws Exception {
        var body = """
            {"id":"<odd@id>","timestamp":"%s","type":"user.created",\
            "data":{"userId":"%s","email":"%s","name":"Ada"}}""".formatted(Instant.now(), user, email);
        var json = MessageProperties.none().contentType("application/json");
        messages.deliverRaw(new OutgoingMessage("user.events", "user.created", json, body.getBytes(UTF_8)));

        assertThat(onlyMail().getMessageID()).matches("<[0-9a-f-]{36}@tidings\\.example>");
    }

    @Test
    void line_ends_in_a_foreign_event_add_no_header() throws Exception {
        messages.deliver(new UserCreated(user, email, "Eve\r\nBcc: eve@example.org"));
        messages.deliver(new UserCreated(UUID.randomUUID(), "a@example.org\r\nBcc: eve@example.org", "Eve"));
        assertThatThrownBy(messages::awaitHandled).hasCauseInstanceOf(MailRefused.class);

        var mail = onlyMail();
        var text =
                ((MimeMultipart) mail.getContent()).getBodyPart(0).getContent().toString();
        assertThat(mail.getHeader("Bcc")).isNull();
        assertThat(text).contains("Hello Eve  Bcc: eve@example.org,");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "?recipient=",
                "?recipient=plain",
                "?recipient=a%0d%0a@example.org",
                "?recipient=a@example.org&limit=0",
                "?recipient=a@example.org&limit=101",
                "?recipient=a@example.org&limit=x"
            })
    void a_request_with_wrong_parameters_is_refused(String query) throws Exception {
        var answer = Http.get(URI.create(emails + query));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.header("Content-Type")).startsWith("application/problem+json");
        assertThat(answer.json().path("errors").size()).isOne();
    }

    @Test
    void the_openapi_document_names_the_operations() throws Exception {
        var document = Http.get(emails.resolve("/openapi")).json();

        assertThat(document.path("paths")
                        .path("/emails")
                        .path("get")
                        .path("operationId")
                        .asString())
                .isEqualTo("listEmails");
        assertThat(document.path("components").path("responses").path("Problem").isObject())
                .isTrue();
    }

    private MimeMessage onlyMail() throws MessagingException {
        messages.awaitHandled();
        assertThat(server.attempts()).as("recipients of all mails").isOne();
        return server.mails().getFirst();
    }
}
