package dev.tidings.e2e.personal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.personal.Canary.Hop;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.internal.store.PersonalKeys.StoredKey;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Two instances that pass the names of {@link Canary canaries} on, and note where an erased one is readable. */
final class CanaryService implements AutoCloseable {

    private static final String AGAIN = "again";

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final InMemoryStore store = InMemoryStore.create();
    private final Ciphertexts written = new Ciphertexts();
    private final Map<String, Canary> canaries = new HashMap<>();
    private final List<Tidings> instances = new ArrayList<>();
    private final Set<String> faults = ConcurrentHashMap.newKeySet();
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();
    private final Set<String> mended = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> registrations = new ConcurrentHashMap<>();
    private final AtomicLong ticks = new AtomicLong();

    /** The tick at which each thread has last asked for keys, since its last handler. */
    private final Map<Thread, Long> askedAt = new ConcurrentHashMap<>();

    record Note(
            String person,
            String trip,
            List<Hop> route,
            @Personal(of = "person") String text) {

        Note next(String more) {
            return new Note(person, trip, route.subList(1, route.size()), text + more);
        }

        String place() {
            return person + " " + trip + " " + route;
        }
    }

    @EventType("note.plain")
    record Plain(Note note) {}

    @EventType("note.ordered")
    record Ordered(@Subject String person, Note note) {}

    @EventType("note.batched")
    record Batched(Note note) {}

    @EventType("note.projected")
    record Projected(Note note) {}

    @EventType("note.started")
    record Started(Note note) {}

    @CommandType("note.ask")
    record Ask(Note note) implements Command<Told> {}

    @ReplyType("note.told")
    record Told(Note note) {}

    @EventType("note.named")
    record Named(@Subject String person, @Personal String name) {}

    record Known(String person, @Personal(of = "person") String name) {}

    CanaryService(List<Canary> all) {
        for (var canary : all) canaries.put(canary.person, canary);
        for (int i = 0; i < 2; i++) instances.add(instance(i));
        instances.forEach(Tidings::start);
    }

    private Tidings instance(int number) {
        return Tidings.builder()
                .source("urn:test:canaries")
                .broker(broker.connect())
                .format(written)
                .store(new Watched())
                .masterKeys(PersonalDataTest.MASTER_KEY)
                .types(Named.class)
                .subscribe(queue("plain")
                        .on(Plain.class, (m, tx) -> handle(m.data().note(), tx, number)))
                .subscribe(queue("ordered")
                        .ordered()
                        .on(Ordered.class, (m, tx) -> handle(m.data().note(), tx, number)))
                .subscribe(queue("batched")
                        .concurrency(1)
                        .batched(10)
                        .on(Batched.class, (m, tx) -> handle(m.data().note(), tx, number)))
                .subscribe(queue("asked")
                        .answer(Ask.class, (m, tx) -> new Told(received(m.data().note()))))
                .project(Projection.named("notes")
                        .on(
                                Projected.class,
                                (e, tx) ->
                                        tx.publish(new Plain(received(e.data().note())))))
                .saga(Saga.named("notes", 1, Note.class)
                        .startedBy(
                                Started.class, started -> started.note().place(), started -> received(started.note()))
                        .local("before", (note, tx) -> passed(note))
                        .step(
                                "ask",
                                Ask.class,
                                Ask::new,
                                step -> step.onReply((note, told) -> Outcome.proceed(received(told.note())))
                                        .irreversible())
                        .completedBy(Plain.class, Plain::new))
                .build();
    }

    private static Subscription queue(String name) {
        return Subscription.of(name)
                .retry(Backoff.fixed(Duration.ofMillis(1)))
                .deadLetterOn(UnsupportedOperationException.class);
    }

    /** Makes each access to a key a step, after which the erasure may commit. */
    private final class Watched extends ForwardingStore {

        Watched() {
            super(store);
        }

        @Override
        public PersonalKeys personalKeys() {
            return (PersonalKeys) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {PersonalKeys.class},
                    (proxy, method, arguments) -> watch(method, arguments));
        }

        private Object watch(Method method, Object @Nullable [] arguments) throws Throwable {
            if (method.getName().equals("named")) askedAt.put(Thread.currentThread(), ticks.incrementAndGet());
            try {
                var result = method.invoke(store.parts().personalKeys(), arguments);
                for (Object each : result instanceof List<?> keys ? keys : List.of(result))
                    if (each instanceof StoredKey key) step(canaryOf(key.person()));
                return result;
            } catch (InvocationTargetException e) {
                throw requireNonNull(e.getCause());
            }
        }
    }

    private Canary canaryOf(String person) {
        return requireNonNull(canaries.get(person));
    }

    private static StreamId streamOf(String person) {
        return StreamId.of("person", person);
    }

    void register(Canary canary) {
        var tidings = instances.getFirst();
        tidings.inTransaction(tx -> name(tx, canary, canary.name));
        for (int i = 0; i < canary.routes.size(); i++) underWay.add(canary.person + " " + i);
        tidings.inTransaction(tx -> {
            for (int i = 0; i < canary.routes.size(); i++)
                tx.publish(new Plain(new Note(canary.person, String.valueOf(i), canary.routes.get(i), canary.name)));
            canary.beginCounting();
        });
    }

    private void name(Transaction tx, Canary canary, String name) {
        var named = List.of(new Named(canary.person, name));
        instances.getFirst().events().append(tx, streamOf(canary.person), ExpectedVersion.any(), named);
    }

    private void step(Canary canary) {
        if (canary.isErasedNow()) erase(canary);
    }

    private void erase(Canary canary) {
        store.parts().personalKeys().erase(canary.person);
        canary.erasedAt = ticks.incrementAndGet();
        if (canary.routeAfterwards.isEmpty()) return;
        underWay.add(canary.person + " " + AGAIN);
        Runnable again = () -> instances.getLast().inTransaction(tx -> {
            name(tx, canary, canary.newName);
            tx.publish(new Plain(new Note(canary.person, AGAIN, canary.routeAfterwards, canary.newName)));
        });
        registrations.put(canary.person, CompletableFuture.runAsync(() -> repeated(again), Thread::startVirtualThread));
    }

    /** A registration may lose a deadlock with a decider. */
    private static void repeated(Runnable transaction) {
        while (true) {
            try {
                transaction.run();
                return;
            } catch (RuntimeException e) {
                if (!DatabaseOutage.isConflict(e)) throw e;
            }
        }
    }

    /** Erases a person whose names have arrived before the chosen step. */
    void finishErasure(Canary canary) {
        if (canary.endCounting()) erase(canary);
        var registration = registrations.get(canary.person);
        if (registration != null) registration.join();
    }

    /** A handler has begun when Tidings asks for the keys for it, and for no other. */
    private Note received(Note note) {
        var canary = canaryOf(note.person());
        long now = ticks.incrementAndGet();
        var asked = askedAt.remove(Thread.currentThread());
        if (note.text().contains(canary.name) && canary.erasedAt < (asked == null ? now : asked))
            faults.add(note.place() + ": a handler got the name after the erasure");
        return passed(note);
    }

    private Note passed(Note note) {
        step(canaryOf(note.person()));
        return note;
    }

    private void handle(Note note, Transaction tx, int instance) {
        received(note);
        try {
            if (note.route().isEmpty()) arrive(note);
            else passOn(note, tx, instances.get(instance));
        } finally {
            askedAt.remove(Thread.currentThread());
        }
    }

    private void arrive(Note note) {
        if (note.trip().equals(AGAIN) && !note.text().startsWith(canaryOf(note.person()).newName))
            faults.add(note.place() + ": the new name has become " + note.text());
        underWay.remove(note.person() + " " + note.trip());
    }

    private void passOn(Note note, Transaction tx, Tidings tidings) {
        var next = note.next(".");
        var stream = streamOf(note.person());
        var events = tidings.events();
        switch (note.route().getFirst()) {
            case PUBLISH -> tx.publish(new Plain(next));
            case IN_ORDER -> tx.publish(new Ordered(note.person(), next));
            case IN_BATCH -> tx.publish(new Batched(next));
            case SCHEDULE -> tx.schedule(Duration.ZERO, new Plain(next));
            case SAGA -> tx.publish(new Started(next));
            case PROJECTION ->
                events.append(
                        tx, StreamId.of("note", note.place()), ExpectedVersion.any(), List.of(new Projected(next)));
            case READ_STREAM ->
                tx.publish(new Plain(
                        note.next(events.read(stream, 0, 1).getFirst().data().toString())));
            case DECIDER ->
                tx.publish(new Plain(note.next(events.handle(tx, decider(note), stream, note)
                        .getFirst()
                        .name())));
            case OTHER_TRANSACTION -> {
                tidings.inTransaction(other -> other.schedule(Duration.ofDays(1), new Plain(next)));
                tx.publish(new Plain(next));
            }
            case RETRY -> {
                if (attempts.merge(note.place(), 1, Integer::sum) < 3) throw new IllegalStateException(note.text());
                tx.publish(new Plain(next));
            }
            case DEAD_LETTER -> {
                if (!mended.contains(note.person() + " " + note.trip()))
                    throw new UnsupportedOperationException(note.person() + " " + note.trip() + ": " + note.text());
                tx.publish(new Plain(next));
            }
        }
    }

    /** Repeats the last name of the stream. */
    private Decider<Note, Known, Named> decider(Note of) {
        return new Decider<Note, Known, Named>(
                        new Known(of.person(), ""),
                        (note, known) -> List.of(new Named(passed(note).person(), known.name())),
                        (known, named) -> new Known(passed(of).person(), named.name()))
                .with(new Snapshots<>(Known.class, 1, 1));
    }

    /** Acts as an operator who types the name into the body. */
    void correctDeadLetters() {
        var letters = instances.getLast().deadLetters();
        for (var letter : letters.list(UnhandledFilter.ALL, 0, 1_000)) {
            var content = letters.find(letter.id()).orElseThrow();
            var trip = requireNonNull(content.stack()).split(": ", -1)[1];
            var canary = canaryOf(trip.substring(0, trip.indexOf(' ')));
            if ((letter.failure().detail() + content.stack()).contains(canary.name))
                faults.add(trip + ": the text of a failure has the name");
            mended.add(trip);
            var name = trip.endsWith(AGAIN) ? canary.newName : canary.name;
            // The operator forgets the name at the erasure. A later note may have a new key.
            boolean isKnown = trip.endsWith(AGAIN) || canary.isCounting();
            var body = new String(content.body(), UTF_8).replaceAll("tidings:personal:[\\w-]+", name);
            try {
                letters.replay(letter.id(), isKnown ? body.getBytes(UTF_8) : content.body());
            } catch (IllegalArgumentException e) {
                letters.replay(letter.id()); // the key is gone
            }
        }
    }

    Set<String> underWay() {
        return Set.copyOf(underWay);
    }

    /** Returns what went wrong, each with the seed of its case. */
    List<String> faults() {
        var all = new ArrayList<>(faults);
        for (var canary : canaries.values())
            for (var value : written.readable(canary.name, store)) all.add(canary.person + ": readable " + value);
        return all;
    }

    @Override
    public void close() {
        instances.forEach(Tidings::close);
    }
}
