package dev.tidings.benchmarks.contender;

import static java.util.Objects.requireNonNull;

import com.rabbitmq.client.Channel;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.api.ChannelAwareMessageListener;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.core.ParameterizedTypeReference;

/**
 * Spring AMQP with the settings that were the fastest on this machine. It does not use Spring's batches, which pack
 * several messages into one that other clients cannot read.
 */
public final class SpringAmqp implements Contender {

    /** Higher values were not faster. */
    private static final int MESSAGES_PER_ACK = 64;

    private static final ParameterizedTypeReference<Enveloped> TYPE = new ParameterizedTypeReference<>() {};

    private final CachingConnectionFactory connections;
    private final RabbitTemplate template;
    private final JacksonJsonMessageConverter converter = new JacksonJsonMessageConverter();

    public SpringAmqp(URI broker) {
        this.connections = connections(broker);
        this.template = new RabbitTemplate(connections);
        template.setMandatory(true);
    }

    private static CachingConnectionFactory connections(URI broker) {
        var connections = new CachingConnectionFactory(broker);
        connections.setPublisherConfirmType(CachingConnectionFactory.ConfirmType.CORRELATED);
        connections.setPublisherReturns(true);
        return connections;
    }

    @Override
    public void publish(Pace pace, Tally tally) throws Exception {
        tally.begin();
        var batch = new ArrayList<CorrelationData>(Load.IN_FLIGHT);
        for (long end = pace.endsAt(); System.nanoTime() < end; batch.clear()) {
            long sentAt = System.nanoTime();
            for (int i = 0; i < Load.IN_FLIGHT; i++) batch.add(send(sentAt));
            for (var sent : batch) {
                requireConfirmed(sent);
                tally.done(sentAt);
            }
        }
    }

    private CorrelationData send(long sentAt) {
        var correlation = new CorrelationData();
        var message = converter.toMessage(Enveloped.of(sentAt), new MessageProperties());
        template.send(Load.EXCHANGE, Load.ROUTING_KEY, message, correlation);
        return correlation;
    }

    private static void requireConfirmed(CorrelationData sent) throws Exception {
        var confirm = sent.getFuture().get(Load.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (!confirm.ack() || sent.getReturned() != null) throw new IllegalStateException("not confirmed: " + sent);
    }

    @Override
    public Consuming consume(Tally tally) {
        var container = new DirectMessageListenerContainer(connections);
        container.setQueueNames(Load.QUEUE);
        container.setPrefetchCount(Load.IN_FLIGHT);
        container.setAcknowledgeMode(AcknowledgeMode.MANUAL);
        var acks = new Acks();
        container.setMessageListener((ChannelAwareMessageListener) (message, channel) -> {
            var enveloped = (Enveloped) converter.fromMessage(message, TYPE);
            tally.done(enveloped.data().sentAt());
            acks.add(message, requireNonNull(channel));
        });
        container.afterPropertiesSet();
        container.start();
        return () -> {
            acks.send();
            container.stop();
        };
    }

    /**
     * Sends one ack for many messages. The container's own support acks messages again after its timer, and the broker
     * then closes the channel.
     */
    private static final class Acks {

        private @Nullable Channel channel; // guarded by this, like the other fields
        private long last;
        private int waiting;

        synchronized void add(Message message, Channel from) throws IOException {
            channel = from;
            last = message.getMessageProperties().getDeliveryTag();
            if (++waiting == MESSAGES_PER_ACK) send();
        }

        synchronized void send() throws IOException {
            if (waiting > 0) requireNonNull(channel).basicAck(last, true);
            waiting = 0;
        }
    }

    @Override
    public String publishing() {
        return "RabbitTemplate, correlated confirms, " + Load.IN_FLIGHT
                + " sent and then awaited, mandatory, JacksonJsonMessageConverter";
    }

    @Override
    public String consuming() {
        return "DirectMessageListenerContainer, prefetch " + Load.IN_FLIGHT + ", an ack for " + MESSAGES_PER_ACK
                + " messages, JacksonJsonMessageConverter";
    }

    @Override
    public void close() {
        connections.destroy();
    }
}
