package dev.tidings.spring;

import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.Broker;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Fleet.VoyageEnded;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * A broker in memory and a second application on it, which publishes to the application under test and records its
 * {@link LogWritten} events.
 */
public final class Harbour implements AfterEachCallback {

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final List<Message<LogWritten>> logs = new CopyOnWriteArrayList<>();
    private final Tidings outside = Tidings.builder()
            .source("urn:test:outside")
            .broker(broker.connect())
            .format(CloudEventsJson.format())
            .types(ShipSighted.class, VoyageEnded.class)
            .subscribe(Subscription.of("outside.queue")
                    .on(LogWritten.class, (message, tx) -> logs.add(message))
                    .concurrency(1))
            .build();

    public Harbour() {
        outside.start();
    }

    public InMemoryBroker broker() {
        return broker;
    }

    public ApplicationContextRunner application() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues(
                        "spring.application.name=harbour",
                        "tidings.scan-packages=dev.tidings.spring",
                        "tidings.drain-timeout=5s")
                .withBean("broker", Broker.class, broker::connect);
    }

    /** For tests that delete failed or handled messages, which healing would bring back. */
    public ApplicationContextRunner applicationWithoutHealing() {
        return application().withPropertyValues("tidings.store.heal=false");
    }

    public <T extends Record> Message<T> publish(T event) {
        return outside.publisher().publish(event);
    }

    /** Publishes the same message twice, as after a lost confirm. */
    public <T extends Record> Message<T> publishTwice(T event) {
        var message = outside.publisher().publish(event);
        return outside.publisher()
                .publish(event, PublishOptions.none().id(message.id()).time(message.time()));
    }

    public List<Message<LogWritten>> logs() {
        return logs;
    }

    /** Returns the entries once no committed message is on its way any more. */
    public List<String> entriesAfterAll(Database database) {
        await().until(() -> database.count(
                        "select (select count(*) from tidings.outbox) + (select count(*) from tidings.scheduled)")
                == 0);
        awaitEmpty("outside.queue");
        return entries();
    }

    public void awaitEmpty(String queue) {
        await().until(() -> broker.waiting(queue) + broker.unsettled(queue) == 0);
    }

    public List<String> entries() {
        return logs.stream().map(message -> message.data().entry()).toList();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        outside.close();
    }
}
