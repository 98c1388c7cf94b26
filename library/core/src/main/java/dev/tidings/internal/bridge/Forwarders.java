package dev.tidings.internal.bridge;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.Sink;
import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.subscription.RoutePattern;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.store.Failure;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the sinks of an instance's subscriptions into handlers. Thread-safe after the assembly. */
public final class Forwarders {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final URI source;
    private final Broker own;
    private final MessageTypes types;
    private final MessageFormat format;
    private final Environment environment;
    private final OtherBrokers brokers;
    private final List<Forwarder> forwarders = new ArrayList<>();
    private final Set<String> ownTypes = ConcurrentHashMap.newKeySet();
    private final List<Runnable> declarations = new ArrayList<>();

    /** @param own the service's transport, as the builder got it */
    public Forwarders(URI source, Broker own, MessageTypes types, MessageFormat format, Environment environment) {
        this.source = source;
        this.own = own;
        this.types = types;
        this.format = format;
        this.environment = environment;
        this.brokers = new OtherBrokers(types, environment);
    }

    /**
     * Returns the subscription with a handler for each sink.
     *
     * @throws ConfigurationException if a setting does not fit a forwarder
     */
    @SuppressWarnings("ReferenceEquality") // two clients may be equal
    public Subscription resolve(Subscription declared) {
        var subscription = QueueSubscription.from(declared);
        var sinks = subscription.handlers().sinks();
        if (sinks.isEmpty()) return declared;
        requireFit(subscription);
        sinks.keySet().forEach(pattern -> warnIfUnknown(subscription, pattern));
        sinks.forEach((pattern, sink) -> {
            if (!(sink instanceof BrokerSink(var broker))) return;
            if (broker == own)
                throw refusal(
                        subscription,
                        "to the service's own broker, which has these events already. Give Sink.to(…) another."
                                + " In Spring, that one must not be a bean, because a Broker bean is the transport.");
            declarations.add(() -> brokers.declare(broker, pattern.exchange()));
        });
        var forwarder = new Forwarder(subscription, format, brokers, this::noteSending, environment);
        forwarders.add(forwarder);
        return subscription.forwardingBy(forwarder::handlerOf, forwarder.breaker);
    }

    private void noteSending(Message<?> event) {
        if (event.source().equals(source) && types.named(event.type()) != null) ownTypes.add(event.type());
    }

    URI source() {
        return source;
    }

    /** Returns whether this instance has forwarded own events of the type. */
    boolean isOwn(String type) {
        return ownTypes.contains(type);
    }

    /** A misspelt name would forward nothing, and no event would be missed anywhere. */
    private void warnIfUnknown(Subscription subscription, RoutePattern pattern) {
        var routes = types.all().stream()
                .filter(MessageType::isBound)
                .flatMap(type -> type.exchanges().stream().map(each -> new RoutePattern(each, type.routingKey())))
                .toList();
        if (!routes.isEmpty() && routes.stream().noneMatch(pattern::overlaps))
            log.warn(
                    "forwarder matches no event of this service, queue={} pattern={}; correct it, unless another service"
                            + " publishes such events. This service has {}",
                    subscription.queue(),
                    pattern,
                    routes.stream().limit(10).toList());
    }

    private static void requireFit(QueueSubscription subscription) {
        var handlers = subscription.handlers();
        if (!handlers.byType().isEmpty()
                || handlers.byPattern().size() > handlers.sinks().size())
            throw refusal(
                    subscription,
                    "and has other handlers, which an outage would stop too. Give it a queue of its own.");
        if (subscription.isBroadcast())
            throw refusal(subscription, "and is a broadcast, which loses events. Remove one.");
        if (subscription.batch() > 1)
            throw refusal(subscription, "and is batched. Remove batched: it sends for many subjects at once anyway.");
        if (subscription.circuitBreaker() != null)
            throw refusal(subscription, "and so has a circuit breaker of its own. Remove circuitBreaker(…) from it.");
    }

    private static ConfigurationException refusal(Subscription subscription, String why) {
        return new ConfigurationException("Subscription " + subscription.queue() + " forwards events " + why);
    }

    /** Returns a name for the other side, for people. */
    static String nameOf(Sink sink) {
        return sink instanceof BrokerSink(var broker) ? broker.system() : "sink";
    }

    /** Connects to the brokers of the sinks in the background. */
    public void start() {
        declarations.forEach(Runnable::run);
    }

    /** Lets the trouble of a sink outlast the instance that has seen the failure. */
    public void addChoresTo(Housekeeper housekeeper, Supplier<Retries> retries) {
        if (forwarders.isEmpty()) return;
        housekeeper.add("sinks", () -> {
            for (var each : forwarders) {
                var asked = UnhandledFilter.ALL.queue(each.breaker.queue).reason(Failure.RETRY_AFTER);
                retries.get().list(asked, 0, SinkBreaker.MOST_FAILING).forEach(each.breaker::inherit);
            }
            return Duration.ofMinutes(1);
        });
    }

    public List<Trouble> troubles() {
        var ofSinks = forwarders.stream().flatMap(each -> Stream.ofNullable(each.breaker.trouble()));
        return Stream.concat(ofSinks, brokers.troubles().stream()).toList();
    }

    public void close() {
        brokers.close();
    }
}
