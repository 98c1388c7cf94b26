package dev.tidings.operations.doctor;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The words for troubles that only an instance knows, whether its health or its note tells of them. */
final class InstanceFindings {

    private InstanceFindings() {}

    /** @param service the subject of findings that are not about a queue */
    static Finding of(Trouble trouble, String service) {
        var kind = TroubleKind.of(trouble.code());
        if (kind == null) return unknown(trouble, service);
        var name = trouble.name();
        var words = words(kind, trouble);
        if (words == null) return unknown(trouble, service);
        return Finding.of(kind, name, words.isOfQueue() ? "queue " + name : service, words.what(), words.remedy())
                .saying(sentences(kind, trouble, words));
    }

    private static String sentences(TroubleKind kind, Trouble trouble, Words words) {
        var reason = " The reason is " + Sentences.quoted(trouble.reason()) + ".";
        return switch (kind) {
            case HANDLERS_STUCK ->
                Sentences.count(trouble.count(), "handler") + " of " + trouble.name() + " did not return.";
            case QUEUE_SHARED -> "The queue " + trouble.name() + " " + trouble.reason() + ".";
            case POOL_HELD -> "The queue " + trouble.name() + " holds others up: " + trouble.reason() + ".";
            case SINK_FAILS ->
                "The sink of " + trouble.name() + " fails. The oldest event has waited for " + ageOf(trouble) + "."
                        + reason;
            case TICK_FAILS -> "The recurring message " + trouble.name() + " is not published." + reason;
            case BROKER_REFUSES -> "The broker refuses " + trouble.name() + "." + reason;
            case BROKER_BLOCKED -> "The broker takes no messages." + reason;
            case BROKER_DISCONNECTED -> "The service is not connected to the broker." + reason;
            default -> words.what() + ".";
        };
    }

    private static String ageOf(Trouble trouble) {
        return Ages.text(Objects.requireNonNullElse(trouble.age(), Duration.ZERO));
    }

    private record Words(boolean isOfQueue, String what, String remedy) {}

    private static @Nullable Words words(TroubleKind kind, Trouble trouble) {
        var age = ageOf(trouble);
        return switch (kind) {
            case QUEUE_LATE ->
                new Words(
                        true,
                        "its oldest message has waited for " + age,
                        "Start more instances, or repair the service that its handlers call.");
            case OVER_AGE_BUDGET ->
                new Words(
                        true,
                        "its oldest message has waited for " + age + ", longer than its age budget",
                        "See the other findings of this queue, and its retries. If there are none, its handlers are too"
                                + " slow: start more instances.");
            case CIRCUIT_BREAKER_OPEN ->
                new Words(
                        true,
                        "its circuit breaker is " + trouble.reason() + ", so its messages wait",
                        "Fix the service that its handlers call. The circuit breaker then closes by itself.");
            case QUEUE_SHARED -> new Words(true, trouble.reason(), SharedQueues.remedy(trouble.name()));
            case POOL_HELD ->
                new Words(
                        true,
                        trouble.reason(),
                        "Enlarge the pool, lower this queue's concurrency, or make the slow calls before the first SQL"
                                + " statement.");
            case SINK_FAILS ->
                new Words(
                        true,
                        "its sink fails, and the oldest event has waited for " + age + ": " + trouble.reason(),
                        "Repair the system to which the queue forwards. The events wait without a limit, and then leave in"
                                + " order.");
            case HANDLERS_STUCK ->
                new Words(
                        false,
                        "handlers of " + trouble.name() + " that do not return: " + trouble.count(),
                        "Search this instance's log for \"handler stuck\": the stack shows where each one waits. Remove the"
                                + " cause, or restart the instance. A timeout on the subscription ends such attempts.");
            case TICK_FAILS ->
                new Words(
                        false,
                        "recurring message " + trouble.name() + " is not published: " + trouble.reason(),
                        "Remove the cause; this instance's log has the stack. After ten attempts, restart the instance before"
                                + " the next tick is due.");
            case QUEUE_MOVING ->
                new Words(!trouble.name().isEmpty(), "it waits until its work has moved", withOwnCommand(trouble));
            case QUEUE_LEFT -> new Words(true, "it is left over, and holds messages", withOwnCommand(trouble));
            case BINDING_LEFT -> new Words(true, "it has a binding without a handler", withOwnCommand(trouble));
            case HEALING_REFUSED -> new Words(false, "the broker does not let it heal lost messages", trouble.reason());
            case RISKY_SETUP ->
                new Words(false, "its setup puts messages at risk: " + trouble.name(), trouble.reason());
            case BROKER_REFUSES ->
                new Words(
                        false,
                        trouble.name() + ": " + trouble.reason(),
                        "Correct this on the broker. The service then tries again by itself.");
            case BROKER_BLOCKED ->
                new Words(
                        false,
                        "the broker takes no messages: " + trouble.reason(),
                        "Free memory or disk on the broker. Messages wait in the outbox until then.");
            case BROKER_DISCONNECTED ->
                new Words(
                        false,
                        "is not connected to the broker: " + trouble.reason(),
                        "Start the broker. If it runs, check the service's address, its user and the network.");
            default -> null;
        };
    }

    /** Returns a reason that contains the remedy. */
    private static String withOwnCommand(Trouble trouble) {
        return Tool.withOwnCommand(trouble.reason());
    }

    /** Reports the note of a newer release. */
    private static Finding unknown(Trouble trouble, String service) {
        return Finding.warning(
                "service-attention",
                service,
                (trouble.code() + " " + trouble.name()).strip() + ": " + trouble.count() + " " + trouble.reason(),
                "Use the tool of the services' version. It says what to do.");
    }
}
