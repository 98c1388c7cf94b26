package dev.tidings.internal.context;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.MessageInterceptor.Preparation;
import dev.tidings.PublishOptions;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.monitoring.MessageTracing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs the interceptors of an application, and passes the context of a handled message on. Thread-safe.
 *
 * <p>The context is bound to the handler's thread, not to its transaction. So it also reaches messages that the handler
 * publishes in another transaction, and those of callbacks at the commit.
 */
public final class Interception {

    public static final Interception NONE = new Interception(Propagation.NONE, List.of(), null, Transactions.none());

    public static final Preparation NOTHING = tx -> {};

    private final Propagation propagation;
    private final List<MessageInterceptor> interceptors;
    private final @Nullable MessageInterceptor baggage;

    /** Outermost first. */
    private final List<MessageInterceptor> aroundHandlers = new ArrayList<>();

    private final boolean surroundsHandlers;
    private final Sharing sharing;
    private final Transactions transactions;

    /** The extensions of a handled message, which only the same instance of Tidings passes on. */
    private record Inherited(Interception owner, Map<String, String> extensions) {}

    /** Which handlers can share a transaction. */
    public enum Sharing {
        ALL,

        /** A setting that an interceptor makes in a transaction lasts until its end. */
        SAME_CONTEXT,

        /** A persistence context or a routed connection takes its tenant when the transaction begins. */
        NONE
    }

    private Interception(
            Propagation propagation,
            List<MessageInterceptor> interceptors,
            @Nullable MessageInterceptor baggage,
            Transactions transactions) {
        this.propagation = propagation;
        this.interceptors = List.copyOf(interceptors);
        this.baggage = baggage;
        this.transactions = transactions;

        var own = interceptors.stream().filter(Interception::overridesHandling).toList();
        if (baggage != null) aroundHandlers.add(baggage);
        aroundHandlers.addAll(own);
        this.surroundsHandlers = !own.isEmpty() || !propagation.isEmpty();
        if (surroundsHandlers && transactions.havePersistenceContext()) this.sharing = Sharing.NONE;
        else if (!aroundHandlers.isEmpty() && transactions.dependOnThread()) this.sharing = Sharing.NONE;
        else this.sharing = own.isEmpty() ? Sharing.ALL : Sharing.SAME_CONTEXT;
    }

    /** An interceptor only for publishing must not cost the application its batches. */
    private static boolean overridesHandling(MessageInterceptor interceptor) {
        try {
            var method = interceptor.getClass().getMethod("handling", Message.class, MessageInterceptor.Next.class);
            return method.getDeclaringClass() != MessageInterceptor.class;
        } catch (NoSuchMethodException e) { // a native image has no data about the method
            return true;
        }
    }

    public Interception and(MessageInterceptor interceptor) {
        var more = new ArrayList<>(interceptors);
        more.add(requireNonNull(interceptor, "interceptor"));
        return new Interception(propagation, more, null, Transactions.none());
    }

    /**
     * @param header null for none
     * @throws ConfigurationException if a name is invalid or taken
     */
    public Interception propagating(String extension, @Nullable String header) {
        return new Interception(propagation.and(extension, header), interceptors, null, Transactions.none());
    }

    /** Returns the interception for one instance of Tidings. */
    public Interception with(MessageTracing tracing, Transactions transactions) {
        if (propagation.isEmpty() && interceptors.isEmpty()) return NONE;
        var bridge = propagation.hasBaggage() ? tracing.baggageInterceptor() : null;
        return new Interception(propagation, interceptors, bridge, transactions);
    }

    public Propagation propagation() {
        return propagation;
    }

    /** Returns false if {@link #around} would only run the work. */
    public boolean surroundsHandlers() {
        return surroundsHandlers;
    }

    /** An interceptor may refuse a message, or choose a tenant by its data. So it must surround each message alone. */
    public boolean allowsLists() {
        return sharing == Sharing.ALL;
    }

    public Sharing sharing() {
        return sharing;
    }

    /** Returns the options with the inherited extensions and the changes of the interceptors. */
    public PublishOptions publishing(Record data, PublishOptions given) {
        if (propagation.isEmpty() && interceptors.isEmpty()) return given;
        if (data instanceof WithoutContext) return given;
        var options = inheriting(baggage == null ? given : baggage.publishing(data, given));
        for (var each : interceptors) options = requireDerived(each, options, each.publishing(data, options));
        return propagation.hasBaggage() ? withBoundedBaggage(options) : options;
    }

    private PublishOptions inheriting(PublishOptions given) {
        var context = WorkContext.find(Inherited.class);
        if (context == null || !equals(context.owner())) return given;
        var options = given;
        for (var each : context.extensions().entrySet())
            if (!given.extensions().containsKey(each.getKey()))
                options = options.extension(each.getKey(), each.getValue());
        return options;
    }

    /** Sagas and schedules depend on the id, the time and the extensions that they have set. */
    private static PublishOptions requireDerived(
            MessageInterceptor interceptor, PublishOptions before, @Nullable PublishOptions after) {
        if (after == null
                || (before.id() != null && !before.id().equals(after.id()))
                || (before.time() != null && after.time() == null)
                || (before.subject() != null && after.subject() == null)
                || (before.routingKey() != null && after.routingKey() == null)
                || (before.correlation() != null && after.correlation() == null)
                || !after.extensions().keySet().containsAll(before.extensions().keySet()))
            throw new IllegalStateException(interceptor.getClass().getName()
                    + ".publishing dropped options of the message, or changed its id."
                    + " Add to the given options: return options.extension(…).");
        return after;
    }

    private static PublishOptions withBoundedBaggage(PublishOptions options) {
        var baggage = options.extensions().get(Baggage.NAME);
        return baggage == null ? options : options.extension(Baggage.NAME, Baggage.bounded(baggage));
    }

    /** A handler with its transaction. */
    public interface Work<R> {

        /** @param preparation must run in the transaction, before the handler */
        R run(Preparation preparation) throws Exception;
    }

    /** Runs work in the context of a message, inside the interceptors. Returns only if the work has returned. */
    public <R> R around(Message<?> message, Work<R> work) throws Exception {
        var inherited = new Inherited(this, propagation.contextOf(message.extensions()));
        return WorkContext.with(inherited, () -> from(0, message, NOTHING, work));
    }

    /**
     * Runs work that begins and commits a transaction, as {@link #around} does. It must not join a transaction of an
     * interceptor: the message would count as handled, and that transaction could still roll back.
     */
    public <R> R aroundTransaction(Message<?> message, Work<R> work) throws Exception {
        boolean wasActive = transactions.isActive();
        return around(message, preparation -> {
            if (!wasActive && transactions.isActive())
                throw new IllegalStateException("A MessageInterceptor has called next.run() inside a transaction."
                        + " Remove @Transactional from it. To use the handler's transaction, call next.run(tx -> …).");
            return work.run(preparation);
        });
    }

    private <R> R from(int index, Message<?> message, Preparation earlier, Work<R> work) throws Exception {
        if (index == aroundHandlers.size()) return work.run(earlier);
        Work<R> rest = own -> from(
                index + 1,
                message,
                tx -> {
                    earlier.in(tx);
                    own.in(tx);
                },
                work);
        return new InterceptorCall<>(aroundHandlers.get(index), message, rest).result();
    }
}
