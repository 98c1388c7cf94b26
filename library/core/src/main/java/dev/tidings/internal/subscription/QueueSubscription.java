package dev.tidings.internal.subscription;

import static java.util.Objects.requireNonNull;

import dev.tidings.Backoff;
import dev.tidings.BatchHandler;
import dev.tidings.CircuitBreaker;
import dev.tidings.Command;
import dev.tidings.CommandHandler;
import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.MessageHandler;
import dev.tidings.Ordering;
import dev.tidings.Place;
import dev.tidings.RawData;
import dev.tidings.Sink;
import dev.tidings.Subscription;
import dev.tidings.internal.handler.Bookkeeper;
import dev.tidings.internal.handler.Handling;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.Topology;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The only implementation of {@link Subscription}: a queue with its handlers and settings. Immutable. */
public final class QueueSubscription implements Subscription {

    private static final int HIGHEST_RATE = 1_000_000;

    /** A larger batch saves little more, holds its locks longer, and repeats more after a failure. */
    private static final int LARGEST_BATCH = 50;

    private final String queue;
    private final DeclaredHandlers handlers;
    private final ConsumerSettings settings;
    private final Reach reach;

    private QueueSubscription(String queue, DeclaredHandlers handlers, ConsumerSettings settings, Reach reach) {
        this.reach = reach;
        this.queue = queue;
        this.handlers = handlers;
        this.settings = settings;
        rules().requireValid();
    }

    public SubscriptionRules rules() {
        return new SubscriptionRules(queue, handlers, settings, batch());
    }

    private ConfigurationException invalid(String why) {
        return rules().invalid(why);
    }

    /** @throws ConfigurationException if the queue name is invalid */
    public static QueueSubscription of(String queue) {
        return new QueueSubscription(queue, DeclaredHandlers.NONE, ConsumerSettings.DEFAULT, Reach.DEFAULT);
    }

    /** @throws IllegalArgumentException if an application has implemented the interface */
    public static QueueSubscription from(Subscription subscription) {
        if (subscription instanceof QueueSubscription known) return known;
        throw new IllegalArgumentException(subscription.getClass().getName()
                + " implements Subscription. Create it with Subscription.of(…) instead.");
    }

    @Override
    public <T> QueueSubscription on(Class<T> type, MessageHandler<? super T> handler) {
        return with(type, Handling.by(requireNonNull(handler, "handler")));
    }

    @Override
    public <T> QueueSubscription on(String exchange, Class<T> type, MessageHandler<? super T> handler) {
        return with(new HandlerKey(type, exchange), Handling.by(requireNonNull(handler, "handler")));
    }

    @Override
    public <R, C extends Record & Command<R>> QueueSubscription answer(
            Class<C> command, CommandHandler<? super C, ? extends R> handler) {
        return with(command, Handling.answeringBy(command, null, requireNonNull(handler, "handler")));
    }

    @Override
    public <R, C extends Record & Command<R>> QueueSubscription answerWithIntent(
            Class<C> command, MessageHandler<? super C> intent, CommandHandler<? super C, ? extends R> handler) {
        requireNonNull(intent, "intent");
        return with(command, Handling.answeringBy(command, intent, requireNonNull(handler, "handler")));
    }

    @Override
    public <T> QueueSubscription onBatch(Class<T> type, BatchHandler<T> handler) {
        return with(type, Handling.ofLists(requireNonNull(handler, "handler")));
    }

    @Override
    public <T> QueueSubscription onBatch(String exchange, Class<T> type, BatchHandler<T> handler) {
        return with(new HandlerKey(type, exchange), Handling.ofLists(requireNonNull(handler, "handler")));
    }

    @Override
    public QueueSubscription onPattern(String exchange, String pattern, MessageHandler<RawData> handler) {
        var handling = Handling.by(requireNonNull(handler, "handler"));
        return with(handlers.with(queue, RoutePattern.of(queue, exchange, pattern), handling));
    }

    @Override
    public QueueSubscription forward(String exchange, String pattern, Sink sink) {
        var forwarding =
                with(handlers.with(queue, RoutePattern.of(queue, exchange, pattern), requireNonNull(sink, "sink")));
        return isOrdered() || !handlers.sinks().isEmpty() ? forwarding : forwarding.ordered(Ordering.BLOCK);
    }

    /** Gives each sink its handler, which keeps the timeout itself. */
    public QueueSubscription forwardingBy(
            BiFunction<RoutePattern, Sink, Bookkeeper> forwarder, CircuitBreaker breaker) {
        return with(handlers.forwardingBy(forwarder))
                .with(settings.timeout(null).breaker(breaker));
    }

    @Override
    public QueueSubscription routingKeys(Class<?> type, String... keys) {
        return with(reach.bindings().and(Map.of(type, List.of(keys))));
    }

    public QueueSubscription keptBy(Class<?> type, Bookkeeper keeper) {
        return keptBy(List.of(type), keeper);
    }

    public QueueSubscription keptBy(Collection<? extends Class<?>> types, Bookkeeper keeper) {
        var shared = Handling.keptBy(keeper);
        var all = this;
        for (var type : types) all = all.with(type, shared);
        return all;
    }

    /** Also reads bare messages, although the inbox and the order then hold only for CloudEvents. */
    public QueueSubscription toleratingBare(Place type) {
        return with(settings.bare(BareRules.tolerating(type)));
    }

    /** Returns the subscription with the event classes and the placeholders of its application. */
    public QueueSubscription resolvedBy(MessageTypes known) {
        return with(reach.bindings().knowing(known));
    }

    /** Sets a framework's own check for {@link Inheritance}. It throws a {@link ConfigurationException}. */
    public QueueSubscription inheritingOnlyIf(Consumer<QueueSubscription> check) {
        return with(reach.bindings().checkedBy(check));
    }

    public DeclaredHandlers handlers() {
        return handlers;
    }

    QueueSubscription with(DeclaredHandlers other) {
        return new QueueSubscription(queue, other, settings, reach);
    }

    /** Gives a type the handler and the assumed source of another. */
    QueueSubscription handlingAs(Class<?> type, HandlerKey parent) {
        return with(new HandlerKey(type, parent.exchange()), handlers.of(parent))
                .with(settings.bare(bareRules().inheriting(type, parent.type())));
    }

    QueueSubscription with(TypeBindings bindings) {
        return new QueueSubscription(queue, handlers, settings, reach.boundBy(bindings));
    }

    /** Returns the keys with which the queue is bound for one of its types. */
    public List<String> keysOf(MessageType type) {
        return reach.bindings().keysOf(type);
    }

    /** Returns whether the queue is bound with the pattern of a type, only because that is the default. */
    public boolean bindsWholePattern(MessageType type) {
        return type.isBound()
                && new KeyPattern(type.routingKey()).hasWildcard()
                && reach.bindings().chosenFor(type).isEmpty();
    }

    public Set<RoutePattern> patterns() {
        return handlers.byPattern().keySet();
    }

    private QueueSubscription with(Class<?> type, Handling handling) {
        return with(new HandlerKey(type, null), handling);
    }

    private QueueSubscription with(HandlerKey key, Handling handling) {
        if (handlerKeys().contains(key)) throw invalid(key.type().getName() + " has two handlers. Remove one.");
        return with(handlers.with(key, handling));
    }

    @Override
    public QueueSubscription concurrency(int concurrency) {
        return with(settings.concurrency(concurrency));
    }

    @Override
    public QueueSubscription maxPerSecond(int messages) {
        if (messages < 1 || messages > HIGHEST_RATE)
            throw invalid("maxPerSecond must be 1 to " + HIGHEST_RATE + ", not " + messages + ".");
        return with(settings.perSecond(messages));
    }

    @Override
    public QueueSubscription ageBudget(Duration age) {
        if (!age.isPositive()) throw invalid("ageBudget must be positive, not " + age + ".");
        return with(settings.ageBudget(age));
    }

    @Override
    public QueueSubscription timeout(Duration timeout) {
        if (!timeout.isPositive() || timeout.compareTo(Duration.ofDays(1)) > 0)
            throw invalid("timeout must be positive and at most a day, not " + timeout + ".");
        return with(settings.timeout(timeout));
    }

    @Override
    public QueueSubscription platformThreads() {
        return with(settings.platformThreads());
    }

    public boolean isOnPlatformThreads() {
        return settings.onPlatformThreads();
    }

    @Override
    public QueueSubscription atLeastOnce() {
        return with(settings.atLeastOnce());
    }

    @Override
    public QueueSubscription batched(int messages) {
        if (messages < 1 || messages > LARGEST_BATCH)
            throw invalid("a batch must be 1 to " + LARGEST_BATCH + " messages, not " + messages + ".");
        return with(settings.batch(messages));
    }

    /** Marks a queue that an engine of Tidings declares. That engine supplies the kind, which may detect duplicates. */
    public QueueSubscription own() {
        return with(settings.own());
    }

    public boolean isOwn() {
        return settings.isOwn();
    }

    @Override
    public QueueSubscription typeFrom(Place place) {
        return with(settings.bare(bareRules().type(place)));
    }

    @Override
    public QueueSubscription idFrom(Place place) {
        return with(settings.bare(bareRules().id(place)));
    }

    @Override
    public QueueSubscription subjectFrom(Place place) {
        return with(settings.bare(bareRules().subject(place)));
    }

    @Override
    public QueueSubscription assumeSource(URI source, Class<?>... types) {
        return with(settings.bare(bareRules().source(source, types)));
    }

    @Override
    public QueueSubscription alwaysBare() {
        return with(settings.bare(bareRules().always()));
    }

    @Override
    public QueueSubscription idIsSubject() {
        return with(settings.bare(bareRules().idIsSubject()));
    }

    public BareRules bareRules() {
        return settings.bare();
    }

    @Override
    public QueueSubscription broadcast() {
        return new QueueSubscription(queue, handlers, settings, reach.broadcast(Set.of()));
    }

    @Override
    public QueueSubscription broadcast(Runnable whenMissed) {
        return new QueueSubscription(queue, handlers, settings, reach.broadcast(Set.of(whenMissed)));
    }

    @Override
    public QueueSubscription allowReplyTo(String... addresses) {
        return new QueueSubscription(queue, handlers, settings, reach.replyingTo(List.of(addresses)));
    }

    @Override
    public QueueSubscription formerly(String... queues) {
        for (var former : queues)
            if (!Correlation.isValidId(former) || former.equals(queue))
                throw invalid("formerly needs the name of another queue, not '" + LogText.of(former) + "'.");
        return with(new QueueIdentity(Set.copyOf(List.of(queues)), Set.of(), false, true, false, Set.of()));
    }

    @Override
    public QueueSubscription shared() {
        return with(new QueueIdentity(null, Set.of(), true, true, false, Set.of()));
    }

    @Override
    public QueueSubscription withoutHealing() {
        return with(new QueueIdentity(null, Set.of(), false, false, false, Set.of()));
    }

    @Override
    public QueueSubscription skipReusedIds() {
        return with(new QueueIdentity(null, Set.of(), false, true, true, Set.of()));
    }

    @Override
    public QueueSubscription takenFrom(String owner) {
        return with(new QueueIdentity(null, Set.of(), false, true, false, Set.of(owner)));
    }

    /** Says that an annotation has the queue's name as a literal, so that each instance of this version has that name. */
    public QueueSubscription namedIn(QueueIdentity.Origin origin) {
        return with(new QueueIdentity(null, Set.of(origin), false, true, false, Set.of()));
    }

    private QueueSubscription with(QueueIdentity more) {
        return new QueueSubscription(queue, handlers, settings, reach.knownAs(more));
    }

    public QueueIdentity identity() {
        return reach.identity();
    }

    public Reach reach() {
        return reach;
    }

    public boolean takesLists() {
        return handlers().takesLists();
    }

    public boolean isBroadcast() {
        return reach.isBroadcast();
    }

    @Override
    public QueueSubscription around(UnaryOperator<MessageHandler<?>> wrapping) {
        return around(wrapping, null);
    }

    /** @param ofLists does the same for a list; null if lists must have one message */
    public QueueSubscription around(
            UnaryOperator<MessageHandler<?>> wrapping, @Nullable UnaryOperator<BatchHandler<?>> ofLists) {
        return with(handlers.around(wrapping, ofLists));
    }

    @Override
    public QueueSubscription retry(Backoff backoff) {
        return with(settings.retry(settings.policy().usual(backoff)));
    }

    @Override
    public QueueSubscription retryOn(Class<? extends Throwable> failure, Backoff backoff) {
        return with(settings.retry(settings.policy().on(failure, backoff)));
    }

    @Override
    public QueueSubscription ordered(Ordering ordering) {
        return with(settings.ordering(ordering));
    }

    @Override
    public QueueSubscription circuitBreaker(CircuitBreaker breaker) {
        return with(settings.breaker(requireNonNull(breaker, "breaker")));
    }

    private QueueSubscription with(ConsumerSettings other) {
        return new QueueSubscription(queue, handlers, other, reach);
    }

    @Override
    public QueueSubscription and(Subscription other) {
        if (!queue.equals(other.queue()))
            throw new IllegalArgumentException("different queues: " + queue + ", " + other.queue());
        var second = from(other);
        var both = this;
        for (var entry : second.handlers.byType().entrySet()) both = both.with(entry.getKey(), entry.getValue());
        var all = both.handlers.withPatternsOf(queue, second.handlers);
        return new QueueSubscription(
                queue,
                all,
                settingsBeside(second).and(second.settingsBeside(this), queue),
                reach.and(second.reach, queue));
    }

    /** The default batch limits a list only if it stands for a handler of single messages. */
    private ConsumerSettings settingsBeside(QueueSubscription other) {
        boolean allowsAll = settings.batch() == 0
                && !handlers.takesSingleMessages()
                && (handlers.takesLists() || other.handlers.takesLists());
        return allowsAll ? settings.batch(LARGEST_BATCH) : settings;
    }

    @Override
    public String queue() {
        return queue;
    }

    @Override
    public Set<Class<?>> handled() {
        return handlerKeys().stream().map(HandlerKey::type).collect(Collectors.toUnmodifiableSet());
    }

    public Set<HandlerKey> handlerKeys() {
        return handlers.byType().keySet();
    }

    /** Returns the replies that the handlers send. */
    public Set<Class<?>> answers() {
        return handlers.answers();
    }

    /** Returns the handlers by the type for which they were added. */
    public Map<HandlerKey, Handling> handlings() {
        return handlers.replyingTo(reach.replies());
    }

    @Override
    public int concurrency() {
        return settings.threads();
    }

    /** Returns whether the application has chosen the concurrency. */
    public boolean hasConcurrency() {
        return settings.concurrency() != null;
    }

    /** Returns 0 if there is no limit. */
    public int maxPerSecond() {
        return settings.perSecond();
    }

    public @Nullable Duration ageBudget() {
        return settings.ageBudget();
    }

    public @Nullable Duration timeout() {
        return settings.timeout();
    }

    @Override
    public boolean isOnce() {
        return settings.once() && !isBroadcast();
    }

    @Override
    public int batch() {
        if (settings.batch() > 0) return settings.batch();
        return handlers.takesLists() ? LARGEST_BATCH : 1;
    }

    @Override
    public Ordering ordering() {
        var chosen = settings.ordering();
        if (chosen != null) return chosen;
        boolean isExempt =
                !isOnce() || isOwn() || identity().isShared() || !answers().isEmpty();
        return isExempt ? Ordering.NONE : Ordering.BLOCK;
    }

    /** Returns whether it asks for an order. It then has one reader, and also orders commands and transactions. */
    public boolean isOrdered() {
        return settings.asksForOrder();
    }

    /** Returns whether its events wait for the predecessors that their links name. */
    public boolean followsLinks() {
        return ordering() == Ordering.BLOCK
                && !isOwn()
                && !identity().isShared()
                && !bareRules().isAlways();
    }

    @Override
    public Backoff backoff() {
        return settings.policy().usual();
    }

    public @Nullable CircuitBreaker circuitBreaker() {
        return settings.breaker();
    }

    public RetryPolicy retryPolicy() {
        return settings.policy();
    }

    /** Returns the queue for dead letters that are not in the store. */
    public String deadLetterQueue() {
        return queue + ".dlq";
    }

    /** Returns the queue, its dead letter queue and a binding for each type. */
    public Topology topology() {
        var topology = isOrdered()
                ? Topology.empty().orderedQueue(queue)
                : Topology.empty().queue(queue);
        topology = topology.queue(deadLetterQueue());
        var handled = handledTypes();
        for (var type : handled.types().all())
            for (var exchange : handled.exchangesOf(type))
                for (var key : keysOf(type)) topology = topology.bind(exchange, key, queue);
        for (var each : patterns()) topology = topology.bind(each.exchange(), each.pattern(), queue);
        return topology;
    }

    /** Returns the types that have a handler here. */
    public MessageTypes types() {
        return reach.bindings().known().resolve(handled());
    }

    /** @throws ConfigurationException if the handlers do not fit the exchanges of their types */
    public HandledTypes handledTypes() {
        return handledTypes(ExchangePast.NONE);
    }

    public HandledTypes handledTypes(ExchangePast past) {
        return new HandledTypes(queue, reach.bindings().known(), handlerKeys(), past);
    }
}
