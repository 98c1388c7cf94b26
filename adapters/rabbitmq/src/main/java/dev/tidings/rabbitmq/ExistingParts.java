package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The names of queues and exchanges that somebody else declares. Tidings never creates one of them, because its owner
 * could then no longer declare it with other settings.
 */
record ExistingParts(Set<String> queues, Set<String> exchanges) {

    static final ExistingParts NONE = new ExistingParts(Set.of(), Set.of());

    private static final Logger log = LoggerFactory.getLogger(ExistingParts.class);

    ExistingParts {
        queues = Set.copyOf(queues);
        exchanges = Set.copyOf(exchanges);
    }

    /** Returns the parts to declare or to check. */
    List<TopologyPart> of(Topology topology) {
        return TopologyPart.of(topology).stream()
                .filter(part -> !(part instanceof TopologyPart.Bound(var binding) && isLeftToOwner(binding)))
                .map(this::asItIs)
                .toList();
    }

    /** One more binding would change what the queue receives. On a headers exchange, it would match every message. */
    boolean isLeftToOwner(Topology.Binding binding) {
        return queues.contains(binding.queue()) && exchanges.contains(binding.exchange());
    }

    private TopologyPart asItIs(TopologyPart part) {
        if (part instanceof TopologyPart.Exchange(var name) && exchanges.contains(name)) return new Exchange(name);
        if (part instanceof TopologyPart.Queue(var name, var ordered) && queues.contains(name))
            return new Queue(name, ordered);
        if (part instanceof TopologyPart.Bound(var binding)
                && exchanges.contains(binding.exchange())
                && new KeyPattern(binding.pattern()).hasWildcard()) return new WildcardBinding(binding);
        return part;
    }

    /** Logs what Tidings cannot check. */
    void report(Topology topology) {
        for (var queue : topology.queues())
            if (queues.contains(queue))
                log.info(
                        "using queue {} as it is; a TTL or a limit can drop its messages: check it with"
                                + " tidings doctor --management",
                        queue);
        for (var binding : topology.bindings())
            if (isLeftToOwner(binding))
                log.info(
                        "not binding existing queue {} to existing exchange {} by {}; its own bindings must bring"
                                + " these messages",
                        binding.queue(),
                        binding.exchange(),
                        binding.pattern());
    }

    private static String missing(String property) {
        return "Start the application that declares it. Or remove it from tidings.broker." + property
                + ": Tidings then declares it";
    }

    record Exchange(String name) implements TopologyPart {

        @Override
        public void declare(Channel channel) throws IOException {
            verify(channel);
        }

        @Override
        public void verify(Channel channel) throws IOException {
            channel.exchangeDeclarePassive(name);
        }

        @Override
        public boolean isOnlyVerified() {
            return true;
        }

        @Override
        public String about() {
            return "exchange " + name;
        }

        @Override
        public String rights() {
            return "read permission on the exchange";
        }

        @Override
        public String remedy(int code, TopologyMode mode) {
            return code == AMQP.NOT_FOUND ? missing("existing-exchanges") : TopologyPart.super.remedy(code, mode);
        }

        @Override
        public String declaration() {
            return "an exchange of any type";
        }
    }

    record Queue(String name, boolean ordered) implements TopologyPart {

        @Override
        public void declare(Channel channel) throws IOException {
            verify(channel);
        }

        @Override
        public void verify(Channel channel) throws IOException {
            channel.queueDeclarePassive(name);
        }

        @Override
        public boolean isOnlyVerified() {
            return true;
        }

        @Override
        public String about() {
            return "queue " + name;
        }

        @Override
        public String rights() {
            return "read permission on the queue";
        }

        @Override
        public String remedy(int code, TopologyMode mode) {
            return code == AMQP.NOT_FOUND ? missing("existing-queues") : TopologyPart.super.remedy(code, mode);
        }

        @Override
        public String declaration() {
            return "a queue of any type";
        }
    }

    /** A direct exchange accepts such a binding, but takes the pattern literally and routes nothing. */
    record WildcardBinding(Topology.Binding binding) implements TopologyPart {

        @Override
        public void declare(Channel channel) throws IOException {
            channel.exchangeDeclarePassive(binding.exchange());
            DeclarationProbe.requireNotDirect(channel.getConnection(), binding.exchange());
            plain().declare(channel);
        }

        /** AMQP cannot check a binding. */
        @Override
        public void verify(Channel channel) {}

        @Override
        public String about() {
            return plain().about();
        }

        @Override
        public String rights() {
            return plain().rights();
        }

        @Override
        public String remedy(int code, TopologyMode mode) {
            return code == AMQP.PRECONDITION_FAILED
                    ? "Subscribe to each routing key, without * and #"
                    : plain().remedy(code, mode);
        }

        @Override
        public String declaration() {
            return plain().declaration();
        }

        private Bound plain() {
            return new Bound(binding);
        }
    }
}
