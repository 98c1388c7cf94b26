package dev.tidings.internal.assembly;

import dev.tidings.Limits;
import dev.tidings.Recurring;
import dev.tidings.RelaySettings;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.change.Ownership;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.description.ServiceDescription;
import dev.tidings.internal.eventstore.EventEngine;
import dev.tidings.internal.saga.SagaEngine;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.monitoring.TidingsListener;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything that an application has told the builder, which documents each component. Immutable. */
public record Blueprint(Ports ports, Application application, Observers observers, Settings settings) {

    /** The adapters. */
    public record Ports(
            Broker broker,
            MessageFormat format,
            @Nullable StoreParts store,
            @Nullable Transactions transactions,
            Environment environment) {}

    /** The application's own messages and code. */
    public record Application(
            URI source,
            MessageTypes eventClasses,
            Collection<Class<?>> types,
            Collection<QueueSubscription> subscriptions,
            List<Saga<?>> sagas,
            List<Projection> projections,
            List<Recurring> recurring) {

        public Application {
            types = Stream.concat(types.stream(), eventClasses.all().stream().<Class<?>>map(MessageType::javaClass))
                    .toList();
            subscriptions = List.copyOf(subscriptions);
            sagas = List.copyOf(sagas);
            projections = List.copyOf(projections);
            recurring = List.copyOf(recurring);
        }

        MessageTypes allTypes() {
            var all = new ArrayList<Class<?>>(types);
            for (var subscription : subscriptions) {
                all.addAll(subscription.handled());
                all.addAll(subscription.answers());
            }
            all.addAll(SagaEngine.published(sagas));
            all.addAll(recurringTypes());
            all.addAll(projectedTypes());
            return eventClasses.resolve(all);
        }

        ServiceDescription.Types namedTypes() {
            return new ServiceDescription.Types(eventClasses, types, recurringTypes(), projectedTypes());
        }

        private List<Class<?>> recurringTypes() {
            return recurring.stream().<Class<?>>map(Recurring::type).toList();
        }

        private List<Class<?>> projectedTypes() {
            var all = new ArrayList<Class<?>>();
            for (var projection : projections) all.addAll(projection.handlers().keySet());
            return all;
        }

        /** Subscriptions check their own types. */
        void requireTypesFit(MessageFormat format, MessageTypes all) {
            format.requireWritable(all);
            all.resolve(projectedTypes()).all().forEach(EventEngine::requireRecord);
            for (var projection : projections)
                format.requireReadable(MessageTypes.of(projection.handlers().keySet()));
            SagaEngine.states(sagas).forEach(format::requireStorable);
        }

        boolean hasAgeBudget() {
            return subscriptions.stream().anyMatch(subscription -> subscription.ageBudget() != null);
        }

        /** Returns whether Tidings runs code of the application in the background. */
        boolean hasWork() {
            return !subscriptions.isEmpty() || !sagas.isEmpty() || !projections.isEmpty() || !recurring.isEmpty();
        }
    }

    /** The code that looks at messages on their way. */
    public record Observers(
            List<TidingsListener> listeners,
            MessageTracing tracing,
            Interception interception,
            boolean recordHistory,
            @Nullable MessageContracts contracts) {

        public Observers {
            listeners = List.copyOf(listeners);
        }
    }

    /** The limits, times and keys. */
    public record Settings(
            RelaySettings relay,
            Duration inboxRetention,
            @Nullable Duration retention,
            ArchiveSettings archive,
            boolean heals,
            Limits limits,
            List<String> masterKeys,
            Set<String> expectedErased,
            Ownership ownership,
            Duration startTimeout,
            Duration drainTimeout,
            boolean failFast) {}
}
