package dev.tidings.e2e.context;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.context.Rentals.Booked;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.Transactions;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Random bookings of several tenants, and of none, pass every kind of handler. Some attempts fail. */
@Tag("faults")
class TenantsApartTest {

    private static final int BOOKINGS = 60;
    private static final List<String> TENANTS = List.of("", "acme", "a&tenant=b#c", "Zoë + \"Søn\" 100% \\ 🚗");

    enum Setup {
        PROPAGATION_ALONE,
        INTERCEPTORS,
        PERSISTENCE_CONTEXT
    }

    /** What a transaction has seen. */
    private static final class Session {
        final @Nullable String tenantAtBegin = Tenants.CURRENT.get();
        final List<String> places = new ArrayList<>();

        @Nullable
        String setting;
    }

    private static final ThreadLocal<@Nullable Session> SESSION = new ThreadLocal<>();

    private final Map<String, Map<String, String>> contexts = new HashMap<>();
    private final Set<String> failingOnce = ConcurrentHashMap.newKeySet();
    private final Set<String> passed = ConcurrentHashMap.newKeySet();
    private final Set<String> sharedPlaces = ConcurrentHashMap.newKeySet();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();

    static Stream<Arguments> cases() {
        return IntStream.rangeClosed(1, Integer.getInteger("tidings.cases", 1))
                .boxed()
                .flatMap(seed -> Stream.of(Setup.values()).map(setup -> Arguments.of(setup, seed)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void the_context_of_one_tenant_never_reaches_the_message_of_another(Setup setup, int seed) {
        var bookings = bookings(new Random(31L * seed + setup.name().hashCode()));
        var store = InMemoryStore.create();
        var running = new AtomicReference<Tidings>();
        var builder = Tidings.builder()
                .source("urn:test:rentals")
                .broker(InMemoryBroker.create().connect())
                .format(CloudEventsJson.format())
                .store(store)
                .transactions(watched(store.parts().transactions(), setup))
                .propagate("tenant")
                .propagate("baggage");
        if (setup != Setup.PROPAGATION_ALONE) builder.interceptor(new Tenants()).interceptor(new SetLocal());
        new Rentals(
                        (place, key, message, tx) -> check(setup, place, key, message),
                        () -> requireNonNull(running.get()).events())
                .addTo(builder);

        try (var tidings = builder.build()) {
            running.set(tidings);
            tidings.start();
            tidings.inTransaction(tx -> bookings.forEach(key -> book(key, tx)));
            await().until(() -> !faults.isEmpty() || passed.size() == BOOKINGS * Rentals.PLACES.size());
        }

        assertThat(faults).isEmpty();
        assertThat(failingOnce).isEmpty();
        if (setup == Setup.PERSISTENCE_CONTEXT) assertThat(sharedPlaces).isEmpty();
    }

    /** A tenant often books several times in a row, so that batches can form. */
    private List<String> bookings(Random random) {
        var keys = new ArrayList<String>();
        var context = Map.<String, String>of();
        for (int i = 0; i < BOOKINGS; i++) {
            if (random.nextInt(3) == 0) context = contextOf(random);
            var key = "b" + i;
            keys.add(key);
            contexts.put(key, context);
            for (var place : List.of("batch", "schedule", "projection", "timed", "intent", "answer", "undo", "end"))
                if (random.nextInt(12) == 0) failingOnce.add(place + " " + key);
        }
        return keys;
    }

    private static Map<String, String> contextOf(Random random) {
        var context = new HashMap<String, String>();
        int tenant = random.nextInt(TENANTS.size() + 1);
        if (tenant < TENANTS.size()) context.put("tenant", TENANTS.get(tenant));
        if (random.nextBoolean()) context.put("baggage", "visit=" + random.nextInt(3) + ";ttl=1,city=K%C3%B6ln");
        return context;
    }

    private void book(String key, Transaction tx) {
        var options = PublishOptions.none();
        for (var each : requireNonNull(contexts.get(key)).entrySet())
            options = options.extension(each.getKey(), each.getValue());
        tx.publish(new Booked(key), options);
    }

    private void check(Setup setup, String place, String key, @Nullable Message<?> message) {
        var context = requireNonNull(contexts.get(key));
        var session = requireNonNull(SESSION.get());
        var where = place + " " + key;
        if (message != null)
            for (var name : List.of("tenant", "baggage"))
                expect(
                        where + ", " + name,
                        context.get(name),
                        message.extensions().get(name));
        var tenant = context.get("tenant");
        if (setup != Setup.PROPAGATION_ALONE) {
            expect(where + ", thread", tenant, Tenants.CURRENT.get());
            expect(where + ", setting", tenant, session.setting);
        }
        if (setup == Setup.PERSISTENCE_CONTEXT) expect(where + ", begin", tenant, session.tenantAtBegin);
        if (session.places.contains(place)) sharedPlaces.add(place);
        session.places.add(place);
        if (failingOnce.remove(where)) throw new IllegalStateException("planned");
        passed.add(where);
    }

    private void expect(String what, @Nullable String expected, @Nullable String found) {
        if (!Objects.equals(expected, found)) faults.add(what + ": " + found + " instead of " + expected);
    }

    private static Transactions watched(Transactions transactions, Setup setup) {
        return new Transactions() {
            @Override
            public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
                SESSION.set(new Session());
                return transactions.call(work);
            }

            @Override
            public boolean havePersistenceContext() {
                return setup == Setup.PERSISTENCE_CONTEXT;
            }
        };
    }

    /** Is careless: for a message without a tenant, it leaves the setting of the transaction as it is. */
    private static final class SetLocal implements MessageInterceptor {

        @Override
        public void handling(Message<?> message, Next next) throws Exception {
            var tenant = message.extensions().get("tenant");
            if (tenant == null) next.run();
            else next.run(tx -> requireNonNull(SESSION.get()).setting = tenant);
        }
    }
}
