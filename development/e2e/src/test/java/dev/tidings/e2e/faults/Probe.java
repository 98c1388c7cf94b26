package dev.tidings.e2e.faults;

import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.faults.Ledger.Outcome;
import dev.tidings.e2e.faults.MailSink.Receipt;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Checks that the system works: each user-service registers users, each email-service sends mails, and
 * {@code email.sent} reaches the witness.
 */
final class Probe {

    private static final Duration DEADLINE = Duration.ofMinutes(10);

    private final Shop shop;
    private final Registrar registrar;
    private final AtomicInteger sent = new AtomicInteger();

    Probe(Shop shop, Registrar registrar) {
        this.shop = shop;
        this.registrar = registrar;
    }

    /** Returns the number of users that it has tried to register. */
    int users() {
        return sent.get();
    }

    /**
     * Waits until all parts work. Throws an {@link IllegalStateException} with the working parts if others do not
     * recover.
     */
    void awaitReturn() {
        var senders = new HashSet<String>();
        var entrances = new HashSet<String>();
        try {
            await().atMost(DEADLINE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(250))
                    .until(() -> {
                        shop.requireAllAlive();
                        for (var service : shop.users().entrySet()) goThrough(service, entrances, senders);
                        return entrances.size() == shop.users().size() && senders.size() == 2;
                    });
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException(
                    "not all parts recovered within %s: registrations at %s, mails from %s"
                            .formatted(DEADLINE, entrances, senders),
                    e);
        }
    }

    private void goThrough(Map.Entry<String, URI> service, Set<String> entrances, Set<String> senders) {
        var address = "probe" + sent.incrementAndGet() + "@faults.example.org";
        // A probe is an ordinary user, so its registration needs a final answer, too.
        var answer = await().atMost(DEADLINE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .until(
                        () -> registrar.register(address, service.getKey(), service.getValue()),
                        each -> each.outcome().isFinal());
        if (answer.outcome() != Outcome.REGISTERED) return; // an earlier attempt succeeded, but its answer was lost
        entrances.add(service.getKey());
        var user = UUID.fromString(answer.detail());
        await().atMost(DEADLINE).until(() -> !shop.witness().eventsOf(user).isEmpty());
        await().atMost(DEADLINE).until(() -> !shop.mails().to(address).isEmpty());
        shop.mails().to(address).stream().map(Receipt::sender).forEach(senders::add);
    }
}
