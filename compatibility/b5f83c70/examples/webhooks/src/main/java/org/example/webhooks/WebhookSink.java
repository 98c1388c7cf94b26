package org.example.webhooks;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookSigningException;
import dev.tidings.EventRefusedException;
import dev.tidings.ForwardedEvent;
import dev.tidings.RetryAfter;
import dev.tidings.Sink;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Posts each event with a signature. The forwarder's timeout ends a request that gets no answer. */
public record WebhookSink(HttpClient http, URI endpoint, Webhook signer) implements Sink {

    public WebhookSink {
        if (http.followRedirects() != HttpClient.Redirect.NEVER)
            throw new IllegalArgumentException(
                    "the 200 of a page behind a redirect would count as the partner's confirm");
    }

    @Override
    public CompletionStage<Void> send(ForwardedEvent event) throws WebhookSigningException {
        var body = event.cloudEvent();
        long now = Instant.now().getEpochSecond();
        var request = HttpRequest.newBuilder(endpoint)
                .header("content-type", "application/cloudevents+json")
                .header("webhook-id", event.id())
                .header("webhook-timestamp", Long.toString(now))
                .header("webhook-signature", signer.sign(event.id(), now, body))
                .POST(BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, BodyHandlers.discarding()).thenAccept(WebhookSink::check);
    }

    private static void check(HttpResponse<Void> response) {
        int status = response.statusCode();
        if (status / 100 == 2) return;
        if (Set.of(400, 413, 422).contains(status)) throw new EventRefusedException("status " + status);
        var failure = new IllegalStateException("status " + status);
        var seconds = response.headers().firstValue("retry-after").filter(text -> text.matches("\\d{1,5}"));
        if (seconds.isPresent()) throw new RetryAfter(Duration.ofSeconds(Long.parseLong(seconds.get())), failure);
        throw failure;
    }
}
