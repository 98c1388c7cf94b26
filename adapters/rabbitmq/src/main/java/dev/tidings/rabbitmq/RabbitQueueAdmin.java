package dev.tidings.rabbitmq;

import static java.util.Objects.requireNonNullElse;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.BrokerRefusalException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.internal.broker.Removal;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes queues over AMQP. Each request has its own channel, because a refusal closes it. */
record RabbitQueueAdmin(
        Supplier<Optional<Connection>> connection,
        TopologyMode mode,
        ExistingParts existing,
        List<DeclaredTopology> declared)
        implements QueueAdmin {

    private interface Request<R> {
        R on(Channel channel) throws IOException;
    }

    @Override
    public @Nullable QueueDepth depthOf(String queue) {
        var answer = ask("read", new TopologyPart.Queue(queue, false), channel -> channel.queueDeclarePassive(queue));
        return answer == null ? null : new QueueDepth(answer.getMessageCount(), answer.getConsumerCount());
    }

    /** RabbitMQ answers with zeros for a quorum queue that has no leader, or is busy for 250 ms. */
    @Override
    public @Nullable QueueDepth provenDepthOf(String queue) {
        var depth = depthOf(queue);
        if (depth == null || depth.waiting() > 0 || depth.consumers() > 0) return depth;
        var isEmpty = ask("read", new TopologyPart.Queue(queue, false), channel -> isEmpty(channel, queue));
        if (isEmpty == null) return null;
        if (isEmpty) return depth;
        throw new UnavailableException("Cannot read the queue " + queue + ": it is too busy to count its messages");
    }

    /** An answer that counts a consumer is real. Closing the channel returns the one message that it may get. */
    private static boolean isEmpty(Channel channel, String queue) throws IOException {
        var gotNothing = new CompletableFuture<Boolean>();
        channel.basicQos(1);
        var tag = channel.basicConsume(queue, false, new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
                gotNothing.complete(false);
            }

            @Override
            public void handleCancelOk(String tag) {
                gotNothing.complete(true);
            }
        });
        var answer = channel.queueDeclarePassive(queue);
        channel.basicCancel(tag);
        return answer.getConsumerCount() == 1
                && answer.getMessageCount() == 0
                && gotNothing.completeOnTimeout(false, 5, TimeUnit.SECONDS).join();
    }

    @Override
    public String claim(String queue, String owner) {
        var record = new OwnerRecord(queue);
        if (mode != TopologyMode.DECLARE || otherOwner(record, owner) == null) return owner;
        return requireNonNullElse(otherOwner(record, null), owner);
    }

    private @Nullable String otherOwner(OwnerRecord record, @Nullable String owner) {
        try {
            ask("declare", new TopologyPart.Exchange(record.exchange()), channel -> record.declare(channel, owner));
            return null;
        } catch (BrokerRefusalException e) {
            var other = OwnerRecord.ownerIn(e);
            if (other == null) throw e;
            return other;
        }
    }

    @Override
    public void disown(String queue, String owner) {
        var exchange = new OwnerRecord(queue).exchange();
        ask("delete", new TopologyPart.Exchange(exchange), channel -> channel.exchangeDelete(exchange));
    }

    @Override
    public boolean movesBacklog() {
        return false;
    }

    @Override
    public boolean unbindsAtOnce() {
        return false;
    }

    @Override
    public void rebind(Set<Topology.Binding> removed, Set<Topology.Binding> added) {
        if (mode != TopologyMode.DECLARE) return;
        var exchanges = added.stream().map(Topology.Binding::exchange).collect(Collectors.toSet());
        for (var part : existing.of(new Topology(exchanges, Set.of(), Set.of(), added)))
            if (!part.isOnlyVerified()) declare(part);
        var removal = Removal.ofRebind(removed, added);
        declared.forEach(topology -> topology.remove(removal));
        for (var each : removal.bindings())
            if (!existing.isLeftToOwner(each))
                ask(
                        "remove",
                        new TopologyPart.Bound(each),
                        channel -> channel.queueUnbind(each.queue(), each.exchange(), each.pattern()));
    }

    private void declare(TopologyPart part) {
        var answer = ask("declare", part, channel -> {
            part.declare(channel);
            return part;
        });
        if (answer == null)
            throw new BrokerRefusalException(
                    "Cannot declare the " + part.about()
                            + ": its queue or its exchange does not exist. Declare it first.",
                    null);
    }

    /** Counts the consumers itself, because a quorum queue refuses the flag "if-unused". */
    @Override
    public void delete(String queue) {
        var depth = depthOf(queue);
        if (depth != null && depth.consumers() > 0) throw Removal.hasConsumers(queue);
        if (depth != null && (mode != TopologyMode.DECLARE || existing.queues().contains(queue)))
            throw new BrokerRefusalException(
                    "Tidings does not declare the queue " + queue + ". Let its owner delete it.", null);
        declared.forEach(topology -> topology.remove(Removal.ofQueue(queue)));
        if (depth != null) ask("delete", new TopologyPart.Queue(queue, false), channel -> channel.queueDelete(queue));
    }

    /** Returns null if the broker says that the part does not exist. */
    private <R> @Nullable R ask(String verb, TopologyPart part, Request<R> request) {
        var cannot = "Cannot " + verb + " the " + part.about() + ": ";
        var open = connection.get().orElseThrow(() -> new UnavailableException(cannot + "not connected to the broker"));
        try (var channel = Channels.open(open)) {
            return request.on(channel);
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            var refusal = Refusal.of(e);
            if (refusal == null || isOutage(refusal)) throw new UnavailableException(cannot + Reason.of(e), e);
            if (refusal.code() == AMQP.NOT_FOUND) return null;
            var remedy = refusal.code() == AMQP.ACCESS_REFUSED
                    ? "Give the user " + part.rights()
                    : part.remedy(refusal.code(), mode);
            throw new BrokerRefusalException(cannot + refusal.reason() + ". " + remedy + ".", e);
        }
    }

    /** RabbitMQ also answers 404 for a queue whose node or process is down. */
    static boolean isOutage(Refusal refusal) {
        return switch (refusal.code()) {
            case Refusal.NO_ANSWER, AMQP.INTERNAL_ERROR -> true;
            case AMQP.NOT_FOUND ->
                Stream.of("is down", "has crashed", "is stopped", "due to timeout")
                        .anyMatch(refusal.reason()::contains);
            default -> false;
        };
    }
}
