package dev.tidings.e2e.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.Tidings;
import dev.tidings.e2e.Warnings;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** The connection of one of two instances stalls, and then delivers its bytes. A consumer without an inbox keeps each last event. */
@Tag("rabbitmq")
@Tag("faults")
class LateCopyTest {

    private static final List<String> ACCOUNTS =
            IntStream.range(0, 12).mapToObj(number -> "account-" + number).toList();

    @RegisterExtension
    final Bank bank = new Bank(Transport.RABBITMQ);

    private final Map<String, Integer> last = new ConcurrentHashMap<>();
    private final AtomicInteger unconfirmed = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_last_copy_of_a_subject_is_its_newest_event(boolean isSentByRelay) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(RabbitNode.shared().uri());
        try (var line = new FaultProxy("broker", RabbitNode.shared().port(), Protocol.AMQP);
                var connection = factory.newConnection()) {
            var channel = connection.createChannel();
            var queue = channel.queueDeclare().getQueue();
            channel.queueBind(queue, bank.name, "#");
            channel.basicConsume(queue, true, (tag, message) -> note(message.getBody()), tag -> {});
            var relaying = isSentByRelay ? startThrough(line) : bank.start();
            await().until(() -> bank.count("outbox_lane where expires_at > now()") == 64);
            var stalling = isSentByRelay ? relaying : startThrough(line);
            var other = isSentByRelay ? bank.start() : relaying;

            line.freeze(Direction.TO_SERVER);
            if (isSentByRelay)
                stalling.inTransaction(tx -> ACCOUNTS.forEach(each -> tx.schedule(Duration.ZERO, new Paid(each, 1))));
            else publishUntilReserved(stalling, ACCOUNTS);
            await().until(() -> unconfirmed.get() > 0);
            for (var account : ACCOUNTS) other.inTransaction(tx -> tx.publish(new Paid(account, 2)));
            await().until(() -> last.containsValue(2)
                    || (isSentByRelay
                            ? bank.count("outbox_lane where owner <> (select min(owner) from " + bank.name
                                            + ".outbox_lane)")
                                    > 0
                            : unconfirmed.get() >= 3 * ACCOUNTS.size()));
            line.thaw();

            await().until(() -> bank.count("outbox") == 0);
            await().ignoreExceptions().until(() -> stalling.publisher().publish(new Paid("end", 2)) != null);
            await().until(() -> last.containsKey("end"));
            await().untilAsserted(() -> assertThat(last).containsKeys(ACCOUNTS.toArray(String[]::new)));
            assertThat(last.values()).containsOnly(2);
            stalling.close();
        }
    }

    @RegisterExtension
    final Warnings warnings = new Warnings();

    @Test
    void another_instance_warns_of_the_copies_of_a_killed_one() {
        bank.execute("insert into {schema}.outbox_relay values ('killed', now() - interval '2 min', false)");

        bank.start();

        await().until(() -> warnings.lines().stream().anyMatch(line -> line.contains("shutdown, owner=killed;")));
    }

    @Test
    void an_instance_that_stops_during_the_stall_leaves_its_reservations_for_the_late_copies() throws Exception {
        try (var line = new FaultProxy("broker", RabbitNode.shared().port(), Protocol.AMQP)) {
            bank.start();
            var stalling = startThrough(line);
            await().until(() -> bank.count("outbox_lane where expires_at > now()") == 64);
            line.freeze(Direction.TO_SERVER);
            publishUntilReserved(stalling, List.of("ada"));

            stalling.close();

            assertThat(bank.count("outbox where reserved_until > created_at + interval '30 seconds'"))
                    .isOne();
        }
    }

    /** An instance leaves its messages to the relay of another until it has renewed its own lease for the first time. */
    private void publishUntilReserved(Tidings instance, List<String> accounts) {
        await().until(() -> {
            if (bank.count("outbox") > 0) return false;
            instance.inTransaction(tx -> accounts.forEach(each -> tx.publish(new Paid(each, 1))));
            return bank.count("outbox where reserved_until is not null") > 0;
        });
    }

    private void note(byte[] body) {
        var event = JsonMapper.shared().readValue(new String(body, UTF_8), Paid.class);
        last.put(event.account(), event.number());
    }

    private Tidings startThrough(FaultProxy line) {
        return bank.start(bank.builder()
                .broker(RabbitBroker.builder(URI.create("amqp://guest:guest@127.0.0.1:" + line.port()))
                        .confirmTimeout(Duration.ofMillis(500))
                        .build())
                .listener(new TidingsListener() {
                    @Override
                    public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
                        if (outcome instanceof PublishOutcome.Unknown) unconfirmed.incrementAndGet();
                    }
                }));
    }
}
