package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Kills RabbitMQ while users register, and restarts it. */
abstract class BrokerKilledCases {

    private static final int USERS = 1_000;
    private static final int CLIENTS = 16;
    private static final int REGISTERED_BEFORE_THE_KILL = 300;
    private static final int REGISTERED_DURING_THE_OUTAGE = 150;
    private static final String DOMAIN = "@killed.example.org";

    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicInteger next = new AtomicInteger();
    private final Collection<Answer> registered = new ConcurrentLinkedQueue<>();
    private final Collection<Answer> surprises = new ConcurrentLinkedQueue<>();

    private record Answer(int status, String body, Duration took) {}

    @Test
    void users_register_during_an_outage_and_get_mails_later(ShopOnRabbit shop) throws Exception {
        var deadBefore = shop.deadLetters();
        var clients = IntStream.range(0, CLIENTS)
                .mapToObj(each -> Thread.ofVirtual().start(() -> registerUntilDone(shop)))
                .toList();
        awaitRegistered(REGISTERED_BEFORE_THE_KILL);

        shop.rabbit().kill();
        awaitRegistered(registered.size() + REGISTERED_DURING_THE_OUTAGE);
        shop.rabbit().restart();

        for (var client : clients) client.join();
        assertThat(surprises).isEmpty();
        assertThat(registered).hasSize(USERS);
        var stored = ours(shop.storedAddresses());
        assertThat(stored).hasSize(USERS);
        await().pollInterval(Duration.ofMillis(500))
                .untilAsserted(
                        () -> assertThat(ours(shop.recordedAddresses())).containsExactlyInAnyOrderElementsOf(stored));
        assertThat(new HashSet<>(shop.mailedTo())).containsAll(stored);
        assertThat(shop.deadLetters()).isEqualTo(deadBefore);
        report(shop, stored);
    }

    private void awaitRegistered(int users) {
        await().until(() -> {
            assertThat(surprises).isEmpty();
            return registered.size() >= users;
        });
    }

    private static List<String> ours(List<String> addresses) {
        return addresses.stream().filter(address -> address.endsWith(DOMAIN)).toList();
    }

    private void registerUntilDone(ShopOnRabbit shop) {
        for (int user = next.getAndIncrement(); user < USERS; user = next.getAndIncrement()) {
            try {
                register(shop, user);
            } catch (IOException | InterruptedException e) {
                surprises.add(new Answer(-1, e.toString(), Duration.ZERO));
            }
        }
    }

    private void register(ShopOnRabbit shop, int user) throws IOException, InterruptedException {
        var json = "{\"email\":\"user%d%s\",\"name\":\"User %d\"}".formatted(user, DOMAIN, user);
        var request = HttpRequest.newBuilder(shop.users().uri("/users"))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofMinutes(2))
                .POST(BodyPublishers.ofString(json))
                .build();
        long began = System.nanoTime();
        var response = http.send(request, BodyHandlers.ofString());
        var answer = new Answer(response.statusCode(), response.body(), Duration.ofNanos(System.nanoTime() - began));
        if (answer.status() == 201) registered.add(answer);
        else surprises.add(answer);
    }

    private void report(ShopOnRabbit shop, List<String> stored) {
        var took = registered.stream().map(Answer::took).sorted().toList();
        System.out.printf(
                "broker killed: %d stored, %d mails, answers in %d ms (median), the slowest in %d ms%n",
                stored.size(),
                ours(shop.mailedTo()).size(),
                took.get(took.size() / 2).toMillis(),
                took.getLast().toMillis());
    }
}
