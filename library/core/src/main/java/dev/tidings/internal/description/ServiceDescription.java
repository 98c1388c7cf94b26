package dev.tidings.internal.description;

import static java.util.Comparator.comparing;

import dev.tidings.Subscription;
import dev.tidings.internal.saga.SagaOutline;
import dev.tidings.internal.store.ServiceRecords.Binding;
import dev.tidings.internal.store.ServiceRecords.Publication;
import dev.tidings.internal.store.ServiceRecords.Queue;
import dev.tidings.internal.store.ServiceRecords.SagaStep;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.saga.Saga;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The queues, published types and saga steps of an application, without the types of Tidings itself. Immutable. */
public final class ServiceDescription {

    private final MessageTypes known;
    private final List<Queue> queues = new ArrayList<>();
    private final List<SagaStep> steps = new ArrayList<>();
    private final List<MessageType> declared = new ArrayList<>();

    /**
     * The types that an application names outside its subscriptions and sagas.
     *
     * @param known has its event classes and placeholders
     * @param registered may include types that it only reads, because Spring registers each type that it finds
     * @param recurring those of its recurring messages
     * @param projected those that its projections read
     */
    public record Types(
            MessageTypes known,
            Collection<Class<?>> registered,
            Collection<Class<?>> recurring,
            Collection<Class<?>> projected) {}

    /** @param subscriptions those of the sagas too */
    public ServiceDescription(
            Collection<? extends Subscription> subscriptions, Collection<Saga<?>> sagas, Types types) {
        this.known = types.known();
        var sent = new HashSet<>(types.recurring());
        var read = new HashSet<>(types.projected());
        var sagaOfQueue = new HashMap<String, String>();
        for (var saga : sagas) {
            var outline = new SagaOutline(saga);
            steps.addAll(outline.steps());
            sent.addAll(outline.sent());
            for (var queue : outline.queues()) sagaOfQueue.put(queue, outline.name());
        }
        for (var each : subscriptions) {
            var subscription = QueueSubscription.from(each);
            queues.add(queue(subscription, sagaOfQueue.get(subscription.queue())));
            sent.addAll(subscription.answers());
            read.addAll(subscription.handled());
        }
        declared.addAll(typesOf(sent));
        var readNames = new HashSet<String>();
        for (var type : typesOf(read)) readNames.add(type.name());
        // A registered reply that no handler returns is the answer to a request of this application.
        for (var type : typesOf(types.registered()))
            if (type.kind() != MessageType.Kind.REPLY && !readNames.contains(type.name())) declared.add(type);
    }

    private Queue queue(QueueSubscription subscription, @Nullable String saga) {
        var bindings = new ArrayList<Binding>();
        var handled = subscription.resolvedBy(known).handledTypes();
        for (var type : typesOf(subscription.handled()))
            for (var exchange : handled.exchangesOf(type))
                for (var key : type.isBound() ? subscription.keysOf(type) : List.of(""))
                    bindings.add(new Binding(type.name(), exchange, key));
        for (var each : subscription.patterns()) bindings.add(new Binding("", each.exchange(), each.pattern()));
        return new Queue(
                subscription.queue(),
                saga,
                !subscription.isBroadcast(),
                bindings.stream().distinct().toList());
    }

    /** Reads each class alone, because two queues may read one type as different records. */
    private List<MessageType> typesOf(Collection<Class<?>> classes) {
        return classes.stream()
                .flatMap(each -> known.resolve(List.of(each)).all().stream())
                .filter(type -> !isOfTidings(type))
                .sorted(comparing(MessageType::name))
                .toList();
    }

    private static boolean isOfTidings(MessageType type) {
        return type.name().startsWith("tidings.") && type.dataClass().getName().startsWith("dev.tidings.internal.");
    }

    public List<Queue> queues() {
        return List.copyOf(queues);
    }

    /** Returns the names of the types that the application declares, but for those that it only reads. */
    public List<String> declaredTypes() {
        return declared.stream().map(MessageType::name).toList();
    }

    List<SagaStep> steps() {
        return List.copyOf(steps);
    }

    /** Returns the declared types and the observed ones, each once. */
    List<Publication> publications(Set<MessageType> observed) {
        var byName = new TreeMap<String, Publication>();
        for (var type : declared) byName.put(type.name(), new Publication(type, false));
        for (var type : observed) if (!isOfTidings(type)) byName.put(type.name(), new Publication(type, true));
        return List.copyOf(byName.values());
    }
}
