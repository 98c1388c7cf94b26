package dev.tidings.internal.publish;

import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.ScheduledMessage;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.WorkThread;
import dev.tidings.spi.store.PendingMessage;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Collects the messages of one transaction and hands them to a {@link PublishStrategy}. Not thread-safe. */
final class TransactionBatch implements PendingBatch, UsedKeys.Holder {

    private final MessageFactory factory;
    private final PublishStrategy strategy;
    private final Supplier<Connection> connection;
    private final List<PendingMessage> waiting = new ArrayList<>();
    private final List<PendingMessage> gone = new ArrayList<>();
    private final UsedKeys usedKeys;
    private Runnable before = () -> {};
    private boolean released;
    private boolean ended;
    private boolean isMuted;

    TransactionBatch(MessageFactory factory, PublishStrategy strategy, Supplier<Connection> connection) {
        this.factory = factory;
        this.strategy = strategy;
        this.connection = connection;
        this.usedKeys = new UsedKeys(connection instanceof JoinedConnection);
    }

    @Override
    public UsedKeys usedKeys() {
        return usedKeys;
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        requireNotEnded();
        strategy.requireRoom();
        var message = factory.message(event, options);
        hold(pending(List.of(message)));
        return message;
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        requireNotEnded();
        strategy.requireRoom();
        var each = MessageFactory.forEach(options);
        var all = events.stream().map(event -> factory.message(event, each)).toList();
        hold(pending(all));
        return all;
    }

    @Override
    public Connection connection() {
        return connection.get();
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options) {
        requireNotEnded();
        return schedule(strategy.now(connection).plus(delay), event, options);
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options) {
        requireNotEnded();
        var stored = due.truncatedTo(ChronoUnit.MICROS);
        var message = factory.scheduled(event, stored, options);
        if (!isMuted) strategy.schedule(pending(List.of(message)).getFirst(), stored, connection);
        return new ScheduledMessage<>(message, stored);
    }

    @Override
    public boolean cancel(String id) {
        requireNotEnded();
        return !isMuted && strategy.cancel(factory.source(), id, connection);
    }

    @Override
    public void release() {
        release(() -> {});
    }

    @Override
    public void release(Runnable before) {
        this.before = before;
        leave();
    }

    private void leave() {
        if (!waiting.isEmpty()) {
            released = false;
            before.run();
        }
        released = true;
        if (waiting.isEmpty()) return;
        var leaving = List.copyOf(waiting);
        waiting.clear();
        strategy.beforeCommit(leaving, connection);
        gone.addAll(leaving);
    }

    @Override
    public void committed() {
        ended = true;
        if (!gone.isEmpty()) strategy.committed(List.copyOf(gone));
        gone.clear();
    }

    @Override
    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    @Override
    public int size() {
        return waiting.size();
    }

    @Override
    public void setMuted(boolean isMuted) {
        this.isMuted = isMuted;
    }

    @Override
    public void removeAfter(int size) {
        if (waiting.size() > size) waiting.subList(size, waiting.size()).clear();
    }

    private List<PendingMessage> pending(List<? extends Message<? extends Record>> messages) {
        return UsedKeys.in(this, () -> factory.pending(messages, connection));
    }

    private void requireNotEnded() {
        if (ended) throw new IllegalStateException(WorkThread.ENDED);
    }

    private void hold(List<PendingMessage> more) {
        if (isMuted) return;
        waiting.addAll(more);
        if (released) leave();
    }
}
