package dev.tidings.torture.bug;

import static dev.tidings.torture.bug.MethodReplacement.method;
import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Defects between the broker and the handlers. */
final class DeliveryBug {

    private static final int TOGETHER_MILLIS = 30;

    static final List<SeededBug> ALL = List.of(
            SeededBug.of(
                    "ack-before-commit",
                    "a delivery is settled before it is handled",
                    "H10",
                    "kill-consumer",
                    () -> deliveries(delivery -> {
                        delivery.ack();
                        return method(Delivery.class, "open", (arguments, right) -> true)
                                .apply(delivery);
                    })),
            // Needs a cut while a consumer works. A reset mostly hits another line, or a consumer that is still
            // starting.
            SeededBug.of(
                    "stale-handle",
                    "a handle whose channel is gone settles another message",
                    "H3",
                    "lost-ack,kill-consumer",
                    () -> {
                        var mixedUp = new AtomicBoolean();
                        return deliveries(delivery -> {
                            if (mixedUp.get()) delivery.ack(); // with an old delivery tag
                            return method(Delivery.class, "ack", (arguments, right) -> {
                                        if (!delivery.open()) mixedUp.set(true);
                                        return right.call(arguments);
                                    })
                                    .apply(method(Delivery.class, "open", (arguments, right) -> true)
                                            .apply(delivery));
                        });
                    }),
            SeededBug.of(
                    "acks-all-before",
                    "an ack settles what came before it, handled or not",
                    "H3",
                    "kill-consumer",
                    () -> {
                        Set<Delivery> open = ConcurrentHashMap.newKeySet();
                        return deliveries(delivery -> {
                            open.add(delivery);
                            return method(Delivery.class, "ack", (arguments, right) -> {
                                        for (var each : List.copyOf(open)) if (open.remove(each)) each.ack();
                                        return null;
                                    })
                                    .apply(method(Delivery.class, "open", (arguments, right) -> true)
                                            .apply(delivery));
                        });
                    }),
            SeededBug.of("never-acks-some", "every tenth ack is forgotten", "H5", "", () -> {
                var acks = new AtomicInteger();
                return deliveries(method(
                        Delivery.class,
                        "ack",
                        (arguments, right) -> acks.incrementAndGet() % 10 == 0 ? null : right.call(arguments)));
            }),
            SeededBug.of(
                    "silently-dead", "a consumer takes nothing after it came back", "H5", "reset,kill-leader", () -> {
                        var dead = new AtomicBoolean();
                        return receivers(receiver -> delivery -> {
                            if (delivery.redelivered()) dead.set(true);
                            if (!dead.get()) receiver.accept(delivery);
                        });
                    }),
            SeededBug.of(
                            "redelivered-not-told",
                            "a redelivered message looks like a new one",
                            "H8",
                            "",
                            () -> deliveries(method(Delivery.class, "redelivered", (arguments, right) -> false)))
                    .deadly(),
            SeededBug.of(
                    "first-overtaken",
                    "a later delivery of a subject is handled first",
                    "H23",
                    "",
                    () -> receivers(receiver -> {
                        var held = new AtomicReference<@Nullable Delivery>();
                        return delivery -> {
                            var before = held.getAndSet(null);
                            if (before == null) {
                                held.set(delivery);
                                CompletableFuture.delayedExecutor(TOGETHER_MILLIS, TimeUnit.MILLISECONDS)
                                        .execute(() -> {
                                            if (held.compareAndSet(delivery, null)) receiver.accept(delivery);
                                        });
                                return;
                            }
                            receiver.accept(delivery);
                            receiver.accept(before);
                        };
                    })),
            SeededBug.of(
                    "shutdown-without-drain",
                    "what is not handled at the stop is settled",
                    "H19",
                    "stop-consumer",
                    () -> {
                        Set<Delivery> open = ConcurrentHashMap.newKeySet();
                        return deliveries(delivery -> {
                                    open.add(delivery);
                                    return method(Delivery.class, "ack", (arguments, right) -> {
                                                open.remove(delivery);
                                                return right.call(arguments);
                                            })
                                            .apply(delivery);
                                })
                                .and(DefectPatch.broker(method(Broker.class, "consume", (arguments, right) -> {
                                    var consumption = (Broker.Consumption) requireNonNull(right.call(arguments));
                                    return method(Broker.Consumption.class, "close", (none, close) -> {
                                                List.copyOf(open).forEach(Delivery::ack);
                                                return close.call(none);
                                            })
                                            .apply(consumption);
                                })));
                    }),
            SeededBug.of("requeue-loop", "what fails goes back to the queue", "H24", "", () -> {
                Set<String> failed = ConcurrentHashMap.newKeySet();
                return deliveries(delivery -> method(Delivery.class, "ack", (arguments, right) -> {
                                    if (failed.remove(id(delivery))) delivery.requeue();
                                    else right.call(arguments);
                                    return null;
                                })
                                .apply(delivery))
                        .and(DefectPatch.store(store ->
                                store.messages(method(UnhandledMessages.class, "store", (arguments, right) -> {
                                    failed.add(idOf((UnhandledMessage) arguments[0]));
                                    return null;
                                }))));
            }));

    private DeliveryBug() {}

    private static String idOf(UnhandledMessage message) {
        return requireNonNull(message.incoming().properties().messageId());
    }

    private static String id(Delivery delivery) {
        return requireNonNull(delivery.message().properties().messageId());
    }

    private static DefectPatch deliveries(UnaryOperator<Delivery> change) {
        return receivers(receiver -> delivery -> receiver.accept(change.apply(delivery)));
    }

    @SuppressWarnings("unchecked") // the port declares this type
    static DefectPatch receivers(UnaryOperator<Consumer<Delivery>> change) {
        return DefectPatch.broker(method(
                Broker.class,
                "consume",
                (arguments, right) ->
                        right.call(arguments[0], arguments[1], change.apply((Consumer<Delivery>) arguments[2]))));
    }
}
