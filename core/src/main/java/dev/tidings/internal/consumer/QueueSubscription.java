package dev.tidings.internal.consumer;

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
import dev.tidings.Subscription;
import dev.tidings.internal.consumer.failure.RetryPolicy;
import dev.tidings.internal.consumer.intake.BareRules;
import dev.tidings.internal.consumer.intake.RoutePattern;
import dev.tidings.internal.consumer.pipeline.Bookkeeper;
import dev.tidings.internal.consumer.pipeline.Handling;
import dev.tidings.internal.consumer.pipeline.JointHandler;
import dev.tidings.internal.consumer.pipeline.NothingToUndo;
import dev.tidings.internal.consumer.pipeline.PatternHandlings;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.text.QueueAdvice;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The only implementation of {@link Subscription}: a queue with its handlers and settings. Immutable. */
public final class QueueSubscription implements Subscription {

    /** The prefetch is twice this, and has 16 bits on the wire. */
    private static final int HIGHEST_CONCURRENCY = 32_767;

    private static final int HIGHEST_RATE = 1_000_000;

    /** An AMQP short string holds 255 bytes. {@code .dlq} and a few more are reserved. */
    private static final int LONGEST_QUEUE_NAME = 240;

    /** A larger batch saves little more, holds its locks longer, and repeats more after a failure. */
    private static final int LARGEST_BATCH = 50;

    private final String queue;
    private final Map<Class<?>, Handling> handlers;
    private final PatternHandlings patterns;
    private final ConsumerSettings settings;
    private final Reach reach;

    private QueueSubscription(
            String queue,
            Map<Class<?>, Handling> handlers,
            PatternHandlings patterns,
            ConsumerSettings settings,
            Reach reach) {
        this.reach = reach;
        this.queue = queue;
        this.handlers = Map.copyOf(handlers);
        this.patterns = patterns;
        this.settings = settings;
        if (!Correlation.isValidId(queue) || queue.length() > LONGEST_QUEUE_NAME || queue.startsWith("amq."))
            throw new ConfigurationException("Invalid queue name '" + queue + "'. Use up to " + LONGEST_QUEUE_NAME
                    + " visible ASCII characters that do not begin with amq.");
        if (settings.concurrency() < 1 || settings.concurrency() > HIGHEST_CONCURRENCY)
            throw invalid("concurrency must be 1 to " + HIGHEST_CONCURRENCY + ", not " + settings.concurrency() + ".");
        requireCompatible();
    }

    private void requireCompatible() {
        var batched = settings.batch() == 0 ? "a handler that takes a list" : "batched";
        if (batch() > 1 && !settings.once() && settings.joint() == null)
            throw invalid(batched + " and atLeastOnce exclude each other, because a batch that is tried again needs the"
                    + " inbox. Remove one.");
        if (isOrdered() && !settings.once())
            throw invalid("ordered and atLeastOnce exclude each other, because a duplicate would be handled out of"
                    + " order. Remove one.");
        if (hasIntents() && batch() > 1)
            throw invalid("answerWithIntent and " + batched
                    + " exclude each other, because a batch commits only once. Remove" + " one.");
        if (settings.breaker() != null && batch() > 1)
            throw invalid("circuitBreaker and " + batched
                    + " exclude each other, because a batch is for handlers that call no"
                    + " other service. Remove one.");
    }

    boolean takesLists() {
        return handlers.values().stream().anyMatch(Handling::takesLists);
    }

    private boolean takesSingleMessages() {
        return !patterns().isEmpty() || !handlers.values().stream().allMatch(Handling::takesLists);
    }

    /** A batch may run a handler twice, so the application must ask for it. */
    void requireBatchesAreWanted() {
        if (settings.batch() == 0 && takesLists() && takesSingleMessages())
            throw invalid("one handler takes a list, and another takes single messages. Give them a queue each. "
                    + QueueAdvice.toContinue(queue()) + ". If all"
                    + " change only the database, you can call batched(…) last, or set the queue's property batched.");
    }

    private boolean hasIntents() {
        return handlers.values().stream().anyMatch(Handling::intends);
    }

    private ConfigurationException invalid(String why) {
        return new ConfigurationException("Subscription " + queue + ": " + why);
    }

    /** @throws ConfigurationException if the queue name is invalid */
    public static QueueSubscription of(String queue) {
        return new QueueSubscription(queue, Map.of(), PatternHandlings.NONE, ConsumerSettings.DEFAULT, Reach.DEFAULT)
                .namedIn(QueueIdentity.Origin.ofCaller());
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
    public QueueSubscription onPattern(String exchange, String pattern, MessageHandler<RawData> handler) {
        var handling = Handling.by(requireNonNull(handler, "handler"));
        var more = patterns.with(queue, RoutePattern.of(queue, exchange, pattern), handling);
        return new QueueSubscription(queue, handlers, more, settings, reach);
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

    Handling handlingOf(Class<?> type) {
        return requireNonNull(handlers.get(type));
    }

    QueueSubscription replacing(Handling old, Handling next) {
        var all = new LinkedHashMap<>(handlers);
        all.replaceAll((type, each) -> each.equals(old) ? next : each);
        return new QueueSubscription(queue, all, patterns, settings, reach);
    }

    /** Gives a type the handler and the assumed source of another. */
    QueueSubscription handlingAs(Class<?> type, Class<?> parent) {
        return with(type, handlingOf(parent)).with(settings.bare(bareRules().inheriting(type, parent)));
    }

    QueueSubscription with(TypeBindings bindings) {
        return new QueueSubscription(queue, handlers, patterns, settings, reach.boundBy(bindings));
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

    PatternHandlings patternHandlings() {
        return patterns;
    }

    public Set<RoutePattern> patterns() {
        return patterns.patterns();
    }

    private QueueSubscription with(Class<?> type, Handling handling) {
        if (handlers.containsKey(type)) throw invalid(type.getName() + " has two handlers. Remove one.");
        var more = new LinkedHashMap<>(handlers);
        more.put(type, handling);
        return new QueueSubscription(queue, more, patterns, settings, reach);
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
    public QueueSubscription atLeastOnce() {
        return with(settings.atLeastOnce());
    }

    @Override
    public QueueSubscription batched(int messages) {
        if (messages < 1 || messages > LARGEST_BATCH)
            throw invalid("a batch must be 1 to " + LARGEST_BATCH + " messages, not " + messages + ".");
        return with(settings.batch(messages));
    }

    /** Lets the messages of a queue without the inbox share transactions. */
    public QueueSubscription batched(int messages, JointHandler handler) {
        return with(settings.joint(messages, handler));
    }

    @Nullable
    JointHandler jointHandler() {
        return settings.joint();
    }

    @Nullable
    String whyStandBack() {
        var joint = settings.joint();
        return joint == null ? null : joint.whyStandBack();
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

    BareRules bareRules() {
        return settings.bare();
    }

    @Override
    public QueueSubscription broadcast() {
        return new QueueSubscription(queue, handlers, patterns, settings, reach.broadcast(Set.of()));
    }

    @Override
    public QueueSubscription broadcast(Runnable whenMissed) {
        return new QueueSubscription(queue, handlers, patterns, settings, reach.broadcast(Set.of(whenMissed)));
    }

    @Override
    public QueueSubscription allowReplyTo(String... addresses) {
        return new QueueSubscription(queue, handlers, patterns, settings, reach.replyingTo(List.of(addresses)));
    }

    @Override
    public QueueSubscription formerly(String... queues) {
        for (var former : queues)
            if (!Correlation.isValidId(former) || former.equals(queue))
                throw invalid("formerly needs the name of another queue, not '" + LogText.of(former) + "'.");
        return with(new QueueIdentity(Set.copyOf(List.of(queues)), Set.of(), false));
    }

    @Override
    public QueueSubscription shared() {
        return with(new QueueIdentity(null, Set.of(), true));
    }

    /** Adds a file that may spell the queue's name. */
    public QueueSubscription namedIn(QueueIdentity.Origin file) {
        return with(new QueueIdentity(null, Set.of(file), false));
    }

    private QueueSubscription with(QueueIdentity more) {
        return new QueueSubscription(queue, handlers, patterns, settings, reach.knownAs(more));
    }

    public QueueIdentity identity() {
        return reach.identity();
    }

    Reach reach() {
        return reach;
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
        var wrapped = new LinkedHashMap<Class<?>, Handling>();
        handlers.forEach((type, handling) -> wrapped.put(type, handling.around(wrapping, ofLists)));
        return new QueueSubscription(queue, wrapped, patterns.around(wrapping), settings, reach);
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
        return new QueueSubscription(queue, handlers, patterns, other, reach);
    }

    @Override
    public QueueSubscription and(Subscription other) {
        if (!queue.equals(other.queue()))
            throw new IllegalArgumentException("different queues: " + queue + ", " + other.queue());
        var second = from(other);
        var both = this;
        for (var entry : second.handlers.entrySet()) both = both.with(entry.getKey(), entry.getValue());
        return new QueueSubscription(
                queue,
                both.handlers,
                patterns.and(queue, second.patterns),
                settingsBeside(second).and(second.settingsBeside(this), queue),
                reach.and(second.reach, queue));
    }

    /** The default batch limits a list only if it stands for a handler of single messages. */
    private ConsumerSettings settingsBeside(QueueSubscription other) {
        boolean allowsAll = settings.batch() == 0 && !takesSingleMessages() && (takesLists() || other.takesLists());
        return allowsAll ? settings.batch(LARGEST_BATCH) : settings;
    }

    @Override
    public String queue() {
        return queue;
    }

    @Override
    public Set<Class<?>> handled() {
        return handlers.keySet();
    }

    /** Returns the replies that the handlers send. */
    public Set<Class<?>> answers() {
        var all = new LinkedHashSet<Class<?>>();
        for (var handling : handlers.values()) if (handling.replies() != null) all.add(handling.replies());
        if (!all.isEmpty()) all.add(NothingToUndo.class);
        return all;
    }

    /** Returns the handlers by the type for which they were added. */
    Map<Class<?>, Handling> handlings() {
        var replying = new LinkedHashMap<Class<?>, Handling>();
        var shared = new IdentityHashMap<Handling, Handling>(); // by a parent and its subtypes
        handlers.forEach((type, handling) ->
                replying.put(type, shared.computeIfAbsent(handling, each -> each.replyingTo(reach.replies()))));
        return replying;
    }

    @Override
    public int concurrency() {
        return settings.concurrency();
    }

    /** Returns 0 if there is no limit. */
    int maxPerSecond() {
        return settings.perSecond();
    }

    public @Nullable Duration ageBudget() {
        return settings.ageBudget();
    }

    @Nullable
    Duration timeout() {
        return settings.timeout();
    }

    @Override
    public boolean isOnce() {
        return settings.once() && !isBroadcast();
    }

    @Override
    public int batch() {
        if (settings.batch() > 0) return settings.batch();
        return takesLists() ? LARGEST_BATCH : 1;
    }

    @Override
    public Ordering ordering() {
        return settings.ordering();
    }

    boolean isOrdered() {
        return settings.ordering() != Ordering.NONE;
    }

    boolean isBlocking() {
        return settings.ordering() == Ordering.BLOCK;
    }

    @Override
    public Backoff backoff() {
        return settings.policy().usual();
    }

    @Nullable
    CircuitBreaker circuitBreaker() {
        return settings.breaker();
    }

    RetryPolicy retryPolicy() {
        return settings.policy();
    }

    /** Returns the queue for dead letters that are not in the store. */
    String deadLetterQueue() {
        return queue + ".dlq";
    }

    /** Returns the types that have a handler here. */
    public MessageTypes types() {
        return reach.bindings().known().resolve(handlers.keySet());
    }
}
