package org.example.webhooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.tidings.ForeignMessage;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.Tidings;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Takes a partner's signed webhooks, whose body is a CloudEvent, or has a type and data. It answers 204 only after the commit. */
public record WebhookEndpoint(Tidings tidings, String queue, Webhook verifier) implements HttpHandler {

    private static final Logger log = LoggerFactory.getLogger(WebhookEndpoint.class);
    private static final int MOST_BYTES = Limits.DEFAULT.maxBytes();

    /** A double would round the amounts in the data. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(statusOf(exchange), -1);
        }
    }

    private int statusOf(HttpExchange exchange) throws IOException {
        var bytes = exchange.getRequestBody().readNBytes(MOST_BYTES + 1);
        if (bytes.length > MOST_BYTES) return 413;
        var body = new String(bytes, UTF_8);
        try {
            verifier.verify(body, exchange.getRequestHeaders());
            tidings.accept(queue, messageOf(exchange.getRequestHeaders().getFirst("webhook-id"), body));
            return 204;
        } catch (WebhookVerificationException e) {
            return 401;
        } catch (IllegalArgumentException | DateTimeException | JacksonException e) {
            log.warn("webhook refused: {}", e.getClass().getSimpleName());
            return 400;
        } catch (RuntimeException e) { // the partner sends it again
            log.warn("webhook not stored: {}", e.toString());
            return 503;
        }
    }

    private static ForeignMessage messageOf(String id, String body) {
        var payload = JSON.readTree(body);
        if (payload.has("specversion")) return ForeignMessage.cloudEvent(body); // with its version, for upcasters
        var data = JSON.writeValueAsString(payload.required("data"));
        var type = payload.required("type").asString();
        var time = payload.path("timestamp").stringValueOpt().map(Instant::parse);
        return ForeignMessage.of("urn:example:partner", id, type, data).time(time.orElse(Message.UNKNOWN_TIME));
    }
}
