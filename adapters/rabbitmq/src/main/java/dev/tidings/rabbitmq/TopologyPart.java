package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.tidings.internal.text.QueueAdvice;
import dev.tidings.spi.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** One part of the topology. The broker may accept one part and refuse another. */
sealed interface TopologyPart
        permits TopologyPart.Exchange,
                TopologyPart.Queue,
                TopologyPart.Bound,
                ExistingParts.Exchange,
                ExistingParts.Queue,
                ExistingParts.WildcardBinding {

    /**
     * Quorum queues survive the loss of a node. The delivery limit is so high that the broker never drops a message, as
     * version 4 does after 20 deliveries. It is a constant, because the broker refuses a later change with 406.
     */
    Map<String, Object> QUEUE_ARGUMENTS = Map.of("x-queue-type", "quorum", "x-delivery-limit", 1_000_000_000);

    /** The broker refuses to add or remove {@code x-single-active-consumer} with 406. */
    Map<String, Object> ORDERED_QUEUE_ARGUMENTS =
            Map.of("x-queue-type", "quorum", "x-delivery-limit", 1_000_000_000, "x-single-active-consumer", true);

    /** Returns all parts: first exchanges and queues, then the bindings between them. */
    static List<TopologyPart> of(Topology topology) {
        var parts = new ArrayList<TopologyPart>();
        topology.exchanges().forEach(name -> parts.add(new Exchange(name)));
        topology.queues()
                .forEach(name ->
                        parts.add(new Queue(name, topology.orderedQueues().contains(name))));
        topology.bindings().forEach(binding -> parts.add(new Bound(binding)));
        return parts;
    }

    void declare(Channel channel) throws IOException;

    /** Checks that the part exists, as far as AMQP allows. */
    void verify(Channel channel) throws IOException;

    /** Returns whether {@link #declare} does no more than {@link #verify}. */
    default boolean isOnlyVerified() {
        return false;
    }

    /** Returns the name of the part in a condition. */
    String about();

    /** Returns the permissions that a declaration needs, for people. */
    String rights();

    /** Returns the remedy for a refusal. */
    default String remedy(int code, TopologyMode mode) {
        return switch (code) {
            case AMQP.ACCESS_REFUSED ->
                "Give the user " + rights() + "; or declare it yourself and set topology to verify or off";
            case AMQP.NOT_FOUND ->
                mode == TopologyMode.VERIFY
                        ? "Declare it, because topology is set to verify: " + declaration()
                        : "Tidings declares it as soon as the missing part exists";
            case AMQP.RESOURCE_LOCKED -> "Close the other connection, which uses the queue exclusively";
            case AMQP.PRECONDITION_FAILED -> conflictRemedy();
            default -> "Tidings tries again; see the broker's log";
        };
    }

    /** Returns the remedy if the part exists with other settings. */
    default String conflictRemedy() {
        return "Tidings declares it as " + declaration();
    }

    private static String useAsItIs(String property, String method, TopologyPart part) {
        return "To use it as it is, add its name to tidings.broker." + property + ", in plain Java to"
                + " RabbitBroker.builder(…)." + method + "(…). Or choose another name: Tidings declares it as "
                + part.declaration();
    }

    /** Returns Tidings' declaration, for people. */
    String declaration();

    record Exchange(String name) implements TopologyPart {

        @Override
        public void declare(Channel channel) throws IOException {
            channel.exchangeDeclare(name, BuiltinExchangeType.TOPIC, true);
        }

        @Override
        public void verify(Channel channel) throws IOException {
            channel.exchangeDeclarePassive(name);
        }

        @Override
        public String about() {
            return "exchange " + name;
        }

        @Override
        public String rights() {
            return "configure permission on the exchange";
        }

        @Override
        public String conflictRemedy() {
            return useAsItIs("existing-exchanges", "existingExchanges", this);
        }

        @Override
        public String declaration() {
            return "a durable topic exchange without arguments";
        }
    }

    record Queue(String name, boolean ordered) implements TopologyPart {

        @Override
        public void declare(Channel channel) throws IOException {
            channel.queueDeclare(name, true, false, false, arguments());
        }

        /** Accepts an existing queue that differs only in its single active consumer. Returns whether it has one. */
        boolean declareOrAccept(Connection connection) throws IOException, TimeoutException {
            try (var channel = Channels.open(connection)) {
                declare(channel);
                return ordered;
            } catch (IOException e) {
                var refusal = Refusal.of(e);
                if (refusal == null || !refusal.reason().contains("inequivalent arg 'x-single-active-consumer'"))
                    throw e;
            }
            try (var another = Channels.open(connection)) {
                new Queue(name, !ordered).declare(another);
                return !ordered;
            }
        }

        @Override
        public void verify(Channel channel) throws IOException {
            channel.queueDeclarePassive(name);
        }

        @Override
        public String about() {
            return "queue " + name;
        }

        @Override
        public String rights() {
            return "configure permission on the queue";
        }

        @Override
        public String conflictRemedy() {
            return useAsItIs("existing-queues", "existingQueues", this) + ". " + QueueAdvice.toContinue(name);
        }

        @Override
        public String declaration() {
            return "a durable queue with " + arguments();
        }

        private Map<String, Object> arguments() {
            return ordered ? ORDERED_QUEUE_ARGUMENTS : QUEUE_ARGUMENTS;
        }
    }

    record Bound(Topology.Binding binding) implements TopologyPart {

        @Override
        public void declare(Channel channel) throws IOException {
            channel.queueBind(binding.queue(), binding.exchange(), binding.pattern());
        }

        /** AMQP cannot check a binding. */
        @Override
        public void verify(Channel channel) {}

        @Override
        public String about() {
            return "binding of " + binding.queue() + " to " + binding.exchange() + " by " + binding.pattern();
        }

        @Override
        public String rights() {
            return "permission to write on the queue and read on the exchange";
        }

        @Override
        public String declaration() {
            return "a binding without arguments";
        }
    }
}
