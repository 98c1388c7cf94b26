package dev.tidings.torture.bug;

import static dev.tidings.torture.bug.MethodReplacement.method;
import static java.util.Objects.requireNonNull;

import dev.tidings.spi.Broker;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.PublishOutcome.Confirmed;
import dev.tidings.spi.PublishOutcome.NotSent;
import dev.tidings.spi.PublishOutcome.Refused;
import dev.tidings.spi.PublishOutcome.Unknown;
import dev.tidings.spi.PublishOutcome.Unroutable;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Defects between the relay and the broker. */
final class PublishBug {

    static final List<SeededBug> ALL = List.of(
            SeededBug.of(
                    "confirm-not-awaited",
                    "a row goes before its confirm",
                    "H1",
                    "cut-frozen,kill-leader",
                    () -> DefectPatch.broker(method(Broker.class, "publish", (arguments, right) -> {
                        right.call(arguments);
                        return CompletableFuture.completedStage(new Confirmed());
                    }))),
            SeededBug.of(
                    "mandatory-off",
                    "what no queue got counts as confirmed",
                    "H2",
                    "unbind",
                    () -> DefectPatch.broker(
                            outcomes(outcome -> outcome instanceof Unroutable ? new Confirmed() : outcome))),
            SeededBug.of("return-after-confirm", "a return is matched to the message after it", "H2", "unbind", () -> {
                var late = new AtomicReference<PublishOutcome>(new Confirmed());
                return DefectPatch.broker(outcomes(outcome -> switch (outcome) {
                    case Unroutable returned -> late.getAndSet(returned);
                    case Confirmed confirmed -> late.getAndSet(confirmed);
                    case Refused refused -> refused;
                    case NotSent notSent -> notSent;
                    case Unknown unknown -> unknown;
                }));
            }),
            SeededBug.of(
                    "unknown-is-confirmed",
                    "no answer counts as confirmed",
                    "H9",
                    "cut-frozen,reset",
                    () -> DefectPatch.broker(
                            outcomes(outcome -> outcome instanceof Unknown ? new Confirmed() : outcome))),
            SeededBug.of(
                    "refused-is-confirmed",
                    "a refusal counts as confirmed",
                    "H9",
                    "kill-leader",
                    () -> DefectPatch.broker(
                                    outcomes(outcome -> outcome instanceof Refused || outcome instanceof NotSent
                                            ? new Confirmed()
                                            : outcome))
                            .and(DefectPatch.broker(
                                    method(Broker.class, "takesMessages", (arguments, right) -> true)))),
            SeededBug.of(
                    "waits-for-ever",
                    "a confirm that does not come is awaited for ever",
                    "H9",
                    "cut-frozen,kill-leader",
                    () -> DefectPatch.broker(method(Broker.class, "publish", (arguments, right) -> {
                        var answered = new CompletableFuture<PublishOutcome>();
                        stage(right.call(arguments)).thenAccept(outcome -> {
                            if (!(outcome instanceof Unknown)) answered.complete(outcome);
                        });
                        return answered.minimalCompletionStage();
                    }))));

    private PublishBug() {}

    @SuppressWarnings("unchecked") // the port declares this type
    private static CompletionStage<PublishOutcome> stage(@Nullable Object result) {
        return (CompletionStage<PublishOutcome>) requireNonNull(result);
    }

    private static UnaryOperator<Broker> outcomes(UnaryOperator<PublishOutcome> change) {
        return method(
                Broker.class,
                "publish",
                (arguments, right) -> stage(right.call(arguments)).thenApply(change));
    }
}
