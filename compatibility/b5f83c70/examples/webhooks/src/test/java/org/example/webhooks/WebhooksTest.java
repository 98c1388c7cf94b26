package org.example.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.standardwebhooks.Webhook;
import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop forwards its events as webhooks, and its partner accepts them. */
class WebhooksTest {

    private final Webhook secret = new Webhook("whsec_c2VjcmV0IG9mIHRoaXMgdGVzdCBhbG9uZQ==");
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Integer> versions = new CopyOnWriteArrayList<>();
    private final Partner partner = new Partner();
    private final Database database;
    private final Tidings shop;
    private final Tidings receiver;

    WebhooksTest(@TempDir Path data) throws Exception {
        database = new Database(data.resolve("database"));
        shop = start(
                "shop",
                Subscription.of("to-partner")
                        .forward("order.events", "#", new WebhookSink(http, partner.uri(), secret))
                        .timeout(Duration.ofSeconds(2))
                        .retry(Backoff.fixed(Duration.ofMillis(100)).attempts(2)));
        receiver = start(
                "partner",
                Subscription.of("orders")
                        .ordered()
                        .on(
                                OrderChanged.class,
                                (message, tx) -> versions.add(message.data().version())));
        partner.start(new WebhookEndpoint(receiver, "orders", secret));
    }

    private Tidings start(String name, Subscription subscription) {
        var tidings = Tidings.builder()
                .source("urn:example:" + name)
                .broker(PostgresBroker.builder(database.pool)
                        .schema(name + "_queues")
                        .build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database.pool, name).migrate())
                .types(OrderChanged.class)
                .subscribe(subscription)
                .build();
        tidings.start();
        return tidings;
    }

    private void changeTwice() {
        shop.inTransaction(tx -> tx.publishAll(List.of(new OrderChanged("a", 1), new OrderChanged("a", 2))));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(condition);
    }

    @Test
    void after_a_500_or_no_answer_the_event_comes_again_without_using_attempts() {
        partner.planned.addAll(List.of(500, Partner.NO_ANSWER, 500, 503));
        changeTwice();

        until(() -> versions.size() == 2);
        assertThat(versions).containsExactly(1, 2);
    }

    @Test
    void after_a_429_the_event_waits_as_long_as_the_partner_asks() {
        partner.planned.add(429);
        changeTwice();

        until(() -> shop.retries().list(UnhandledFilter.ALL, 0, 10).stream()
                .anyMatch(each -> each.dueAt() != null
                        && each.dueAt().isAfter(Instant.now().plusSeconds(3_000))));
        assertThat(shop.troubles()).map(Trouble::code).contains("sink-fails");
        assertThat(versions).isEmpty();
    }

    @Test
    void after_a_400_the_event_is_a_dead_letter_and_its_successor_waits_for_the_replay() {
        partner.planned.add(400);
        changeTwice();

        until(() -> shop.deadLetters().count(UnhandledFilter.ALL) == 1);
        assertThat(versions).isEmpty();
        shop.deadLetters()
                .replay(shop.deadLetters()
                        .list(UnhandledFilter.ALL, 0, 1)
                        .getFirst()
                        .id());
        until(() -> versions.equals(List.of(1, 2)));
    }

    @Test
    void the_endpoint_takes_a_signed_webhook_once_and_refuses_all_others() throws Exception {
        var body = "{\"type\":\"order.changed\",\"data\":{\"order\":\"a\",\"version\":%d}}";

        assertThat(post("w1", body.formatted(1), secret)).isEqualTo(204);
        assertThat(post("w1", body.formatted(1), secret)).isEqualTo(204);
        assertThat(post("w2", body.formatted(2), new Webhook("whsec_b3RoZXI="))).isEqualTo(401);
        assertThat(post("w3", "{}", secret)).isEqualTo(400);
        assertThat(post("w4", body.formatted(4), secret)).isEqualTo(204);

        until(() -> versions.contains(4));
        assertThat(versions).containsExactly(1, 4);
    }

    @Test
    void a_client_that_follows_redirects_is_refused() {
        var following = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build();

        assertThatIllegalArgumentException().isThrownBy(() -> new WebhookSink(following, partner.uri(), secret));
    }

    private int post(String id, String body, Webhook signer) throws Exception {
        long now = Instant.now().getEpochSecond();
        var request = HttpRequest.newBuilder(partner.uri())
                .header("webhook-id", id)
                .header("webhook-timestamp", Long.toString(now))
                .header("webhook-signature", signer.sign(id, now, body))
                .POST(BodyPublishers.ofString(body));
        return http.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    @AfterEach
    void close() {
        shop.close();
        partner.close();
        receiver.close();
        database.close();
    }
}
