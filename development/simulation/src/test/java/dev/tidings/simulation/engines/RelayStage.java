package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;

import dev.tidings.BrokerStatus;
import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.RelaySettings;
import dev.tidings.Subscription;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.simulation.Reservations;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.Instance;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A {@link Stage} with instances that publish and receive. The test controls the answers of the broker. */
final class RelayStage {

    @EventType("bell.repaired")
    record Repaired(int time) {}

    /** A message from an instance to the broker. */
    record Sent(String instance, Object what, Duration at, MessageProperties properties) {}

    private final Stage stage = new Stage();
    private final List<Sent> sent = new ArrayList<>();
    private final List<BellPressed> received = new ArrayList<>();
    private Function<Object, @Nullable PublishOutcome> answers = what -> null;
    private Duration answersTake = Duration.ZERO;
    private Duration publishingTakes = Duration.ZERO;
    private LocalDelivery local = LocalDelivery.NEVER;

    /** Leaves all messages to the relays, until a test adapts the stores. */
    RelayStage() {
        stage.adaptStores(Reservations::refused);
    }

    Stage stage() {
        return stage;
    }

    List<Sent> sent() {
        return sent;
    }

    List<BellPressed> received() {
        return received;
    }

    /** @param answers returns null if the message must arrive */
    void answers(Function<Object, @Nullable PublishOutcome> answers) {
        this.answers = answers;
    }

    void answersTake(Duration time) {
        answersTake = time;
    }

    /** Makes each publish take this time. */
    void publishingTakes(Duration time) {
        publishingTakes = time;
    }

    /** Lets the brokers of instances that start from now on deliver before they store. */
    void deliversLocally(Runnable whenAskedToConfirm) {
        local = new LocalDelivery() {
            @Override
            public boolean isPossible() {
                return true;
            }

            @Override
            public void confirmNow() {
                whenAskedToConfirm.run();
            }
        };
    }

    Sender start(String name) {
        return start(name, Stage.RELAY);
    }

    Sender start(String name, RelaySettings relay) {
        return new Sender(name, relay);
    }

    /** Starts an instance whose relay always says that it is behind, so that all relays share the lanes. */
    Sender startBehind(String name) {
        stage.adaptStores(store -> {
            var parts = store.outbox();
            var lanes = (Lanes) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Lanes.class}, (self, method, arguments) -> {
                        if (method.getName().equals("renew")) arguments[2] = true;
                        return method.invoke(parts.lanes(), arguments);
                    });
            return Reservations.refused(ForwardingStore.withOutbox(
                    store, new OutboxParts(parts.outbox(), parts.schedule(), lanes, parts.records(), parts.signal())));
        });
        var sender = start(name);
        stage.adaptStores(Reservations::refused);
        return sender;
    }

    /** Returns the number of committed messages that have not left. */
    long pending() {
        return stage.store().outboxView().status().pending();
    }

    /** Publishes messages with different subjects, and waits until all have left. */
    void publish(Instance instance, int count) {
        instance.transacts(tx -> {
            for (int door = 0; door < count; door++) tx.publish(new BellPressed("door" + door, 1));
        });
        stage.passes(ofMillis(1));
        stage.until(() -> pending() == 0);
    }

    /** Publishes messages one by one, so that none triggers another. */
    void publishEach(Instance instance, int count) {
        for (int door = 0; door < count; door++) {
            var bell = new BellPressed("door" + door, 1);
            int before = sent.size();
            instance.transacts(tx -> tx.publish(bell));
            stage.passes(ofMillis(1));
            stage.until(() -> sent.size() > before);
        }
    }

    int by(String instance) {
        return (int)
                sent.stream().filter(each -> each.instance().equals(instance)).count();
    }

    /** An instance with its connection to the broker. */
    final class Sender extends ForwardingBroker {

        private final String name;
        private final Instance instance;
        private boolean cutOff;
        private boolean isBlocked;

        private Sender(String name, RelaySettings relay) {
            super(stage.broker().connect());
            this.name = name;
            this.instance = stage.start(
                    name,
                    started -> Subscription.of(Stage.QUEUE)
                            .concurrency(1)
                            .on(BellPressed.class, (message, tx) -> received.add(message.data())),
                    builder -> builder.broker(this)
                            .relay(relay)
                            .types(BellPressed.class, Repaired.class, Stage.Open.class));
        }

        Instance instance() {
            return instance;
        }

        private void waitsToPublish() {
            try {
                instance.waits(publishingTakes);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public BrokerAdmin admin() {
            var admin = super.admin();
            return new BrokerAdmin(
                    admin.queues(),
                    admin.routing(),
                    admin.tags(),
                    admin.readers(),
                    admin.prefetches(),
                    admin.turns(),
                    local,
                    admin.types(),
                    admin.host(),
                    admin.sideChannel(),
                    admin.created());
        }

        void cutOff(boolean cutOff) {
            this.cutOff = cutOff;
        }

        void block(boolean isBlocked) {
            this.isBlocked = isBlocked;
        }

        @Override
        public BrokerStatus status() {
            return isBlocked ? new BrokerStatus.Blocked("low on memory") : super.status();
        }

        @Override
        public boolean takesMessages() {
            return !cutOff && !isBlocked && super.takesMessages();
        }

        @Override
        public CompletionStage<PublishOutcome> publish(
                OutgoingMessage message, @Nullable String key, boolean mustRoute) {
            if (publishingTakes.isPositive()) waitsToPublish();
            sent.add(new Sent(name, stage.data(message), stage.now(), message.properties()));
            var instead = answers.apply(stage.data(message));
            var outcome = instead != null
                    ? instead
                    : super.publish(message, key, mustRoute)
                            .toCompletableFuture()
                            .join();
            if (answersTake.isZero()) return CompletableFuture.completedStage(outcome);
            var late = new CompletableFuture<PublishOutcome>();
            stage.simulation().after(answersTake, () -> late.complete(outcome));
            return late;
        }
    }
}
