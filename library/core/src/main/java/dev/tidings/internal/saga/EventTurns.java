package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.internal.consumer.pipeline.JointHandler;
import dev.tidings.internal.handler.Bookkeeper;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides which instance consumes the awaited events of a saga, and which of them must wait for others. Thread-safe. */
final class EventTurns implements JointHandler {

    private final List<WaitDefinition.Choice<?, ?>> choices = new ArrayList<>();
    private final OtherVersions others;
    private final Bookkeeper aside;

    /** @param aside keeps an event for the other versions */
    EventTurns(List<SagaProcess<?>> processes, OtherVersions others, Bookkeeper aside) {
        this.others = others;
        this.aside = aside;
        for (var process : processes)
            for (var step : process.saga().waitSteps())
                choices.addAll(step.options().choices());
    }

    /** Each event has its own transaction, because it locks its keys. */
    @Override
    public Map<Integer, MessageHandler<Object>> prepare(
            List<Message<?>> messages, Connection transaction, Executor afterCommit) {
        return Map.of();
    }

    /** An event follows those with the same key, and a timeout follows all events. The keys of other versions are unknown. */
    @Override
    public @Nullable Predicate<Message<?>> mustFollow(Message<?> message) {
        if (message.data() instanceof WaitSignal.TimeIsUp || others.areInUse())
            return earlier -> !(earlier.data() instanceof WaitSignal);
        var keys = keysOf(message);
        return keys.isEmpty() ? null : earlier -> !Collections.disjoint(keys, keysOf(earlier));
    }

    private List<String> keysOf(Message<?> message) {
        var keys = new ArrayList<String>();
        try {
            for (var choice : choices) {
                var key = SagaKeys.unwrapped(choice.keyOf(message.data()));
                if (key != null) keys.add(key.toString());
            }
            return keys;
        } catch (RuntimeException | Error e) { // its handler fails too, and reports it
            return List.of();
        }
    }

    /** A later version may wait for types and keys that this instance does not know. */
    @Override
    public @Nullable String whyStandBack() {
        return others.whyStandBack();
    }

    @Override
    public @Nullable Bookkeeper keeperOfUnknown(String type) {
        return others.awaiting(type).isEmpty() ? null : aside;
    }
}
