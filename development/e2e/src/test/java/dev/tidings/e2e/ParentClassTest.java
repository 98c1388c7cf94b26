package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.tidings.BatchHandler;
import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The handler of a class or an interface also gets the declared types below it. */
class ParentClassTest {

    interface Audited {}

    interface Urgent {}

    public abstract static class ShopEvent implements Audited {
        public String id = "7";
    }

    public static class OrderEvent extends ShopEvent {}

    public static class Placed extends OrderEvent {}

    public static class Express extends Placed implements Urgent {}

    public static class Exported extends OrderEvent {
        Exported(String prefix, int number) {
            id = prefix + number;
        }
    }

    @EventType("stock.counted")
    record Counted(String id) implements Audited {}

    private static final EventClass<?> ORDER = EventClass.of(OrderEvent.class, "order.changed");
    private static final EventClass<?> PLACED = EventClass.of(Placed.class, "order.placed");
    private static final EventClass<?> EXPRESS = EventClass.of(Express.class, "express.placed");
    private static final EventClass<?> EXPORTED = EventClass.of(Exported.class, "order.exported");

    @RegisterExtension
    final Applications applications = new Applications();

    private final List<String> seen = new CopyOnWriteArrayList<>();

    private final Logger log = (Logger) LoggerFactory.getLogger(Subscription.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        log.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        log.detachAppender(lines);
    }

    private void assertLeftOut(String queue, String type, String why) {
        assertThat(lines.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("queue=" + queue + " type=" + type + ";"))
                .singleElement()
                .asString()
                .contains("does not get a subclass", why);
    }

    private <T> MessageHandler<T> noting(String handler) {
        return (message, tx) ->
                seen.add(handler + " " + message.data().getClass().getSimpleName());
    }

    private Subscription on(Class<?> parent) {
        return Subscription.of(QUEUE).concurrency(1).on(parent, noting("parent"));
    }

    private Publisher start(Subscription subscription, EventClass<?>... declared) {
        return applications
                .start(builder -> {
                    for (var each : declared) builder.event(each);
                    return builder.store(InMemoryStore.create())
                            .types(Counted.class)
                            .subscribe(subscription);
                })
                .publisher();
    }

    private void assertSeen(String... all) {
        await().untilAsserted(() -> assertThat(seen).containsExactlyInAnyOrder(all));
    }

    @Test
    void the_queues_of_a_parent_and_of_its_subclass_both_get_the_subclass() {
        start(Subscription.of("placed").on(Placed.class, noting("child")), ORDER, PLACED);

        start(on(OrderEvent.class), ORDER, PLACED).publishAll(nCopies(10, new Placed()));

        await().untilAsserted(() ->
                assertThat(seen).filteredOn("child Placed"::equals).hasSize(10));
        await().untilAsserted(() ->
                assertThat(seen).filteredOn("parent Placed"::equals).hasSize(10));
    }

    @ParameterizedTest
    @ValueSource(classes = {Audited.class, ShopEvent.class})
    void an_interface_or_an_abstract_class_is_a_parent_with_or_without_a_declaration(Class<?> parent) {
        start(Subscription.of("other").on(parent, noting("declared")), EventClass.of(parent, "shop.any"), EXPRESS);

        start(on(parent), EXPRESS).publish(new Express());

        assertSeen("parent Express", "declared Express");
    }

    @Test
    void an_interface_also_covers_annotated_records() {
        start(on(Audited.class), PLACED).publish(new Counted("7"));

        assertSeen("parent Counted");
    }

    @Test
    void on_one_queue_only_the_nearest_handler_runs() {
        start(on(OrderEvent.class).on(Placed.class, noting("child")), ORDER, PLACED, EXPRESS)
                .publishAll(List.of(new Express(), new Placed(), new OrderEvent()));

        assertSeen("child Express", "child Placed", "parent OrderEvent");
    }

    @Test
    void two_unrelated_parents_on_one_queue_need_a_handler_for_their_subclass() {
        var both = on(OrderEvent.class).on(Urgent.class, noting("urgent"));
        var urgent = EventClass.of(Urgent.class, "order.urgent");

        start(both, ORDER, urgent, EXPRESS).publishAll(List.of(new Express(), new OrderEvent()));
        start(
                        Subscription.of("own")
                                .on(OrderEvent.class, noting("other"))
                                .on(Urgent.class, noting("other"))
                                .on(Express.class, noting("own")),
                        ORDER.exchange("other"),
                        urgent,
                        EXPRESS)
                .publish(new Express());

        assertSeen("parent OrderEvent", "own Express");
        assertLeftOut(QUEUE, "express.placed", "Add a handler for " + Express.class.getName());
    }

    @Test
    void a_subclass_that_cannot_be_read_is_left_out() {
        start(on(OrderEvent.class), ORDER, PLACED, EXPORTED).publishAll(List.of(new Exported("e", 1), new Placed()));

        assertSeen("parent Placed");
        assertLeftOut(QUEUE, "order.exported", Exported.class.getName());
    }

    @Test
    void two_subclasses_that_look_the_same_as_bare_messages_are_both_left_out() {
        start(
                        on(OrderEvent.class).typeFrom(Place.routingKey()).atLeastOnce(),
                        ORDER,
                        PLACED,
                        EXPRESS.exchange("order.events").routingKey("order.placed"))
                .publishAll(List.of(new Express(), new Placed(), new OrderEvent()));

        assertSeen("parent OrderEvent");
        assertLeftOut(QUEUE, "order.placed", "cannot tell");
        assertLeftOut(QUEUE, "express.placed", "cannot tell");
    }

    @Test
    void an_ordered_queue_on_two_topics_gives_each_handler_the_subclasses_of_its_topic() {
        var withTopics = new ForwardingBroker(applications.broker().connect()) {
            @Override
            public Set<Capability> capabilities() {
                return Set.of();
            }
        };
        var late = List.of("late");
        var publisher = applications
                .start(each -> each.broker(withTopics)
                        .store(InMemoryStore.create())
                        .event(ORDER.otherExchanges(late))
                        .event(PLACED.otherExchanges(late))
                        .subscribe(on(OrderEvent.class)
                                .on("late", OrderEvent.class, (message, tx) -> seen.add("late " + message.type()))
                                .ordered()))
                .publisher();

        publisher.publish(new Placed());
        publisher.publish(new Placed(), PublishOptions.none().exchange("late"));

        assertSeen("parent Placed", "late order.placed");
    }

    @Test
    void lists_and_broadcasts_get_subclasses() {
        start(
                Subscription.of("lists")
                        .onBatch(OrderEvent.class, (all, tx) -> all.forEach(each -> seen.add(each.type()))),
                ORDER,
                PLACED);

        start(
                        on(OrderEvent.class).broadcast(),
                        ORDER,
                        PLACED,
                        EXPRESS.exchange("").routingKey("work"))
                .publish(new Placed());

        assertSeen("order.placed", "parent Placed");
    }

    @Test
    void the_keys_for_a_parent_also_select_among_its_subclasses() {
        var publisher = start(
                on(OrderEvent.class).routingKeys(OrderEvent.class, "*.eu"),
                ORDER.routingKey("order.*"),
                PLACED.routingKey("placed.*"),
                EXPRESS);

        publisher.publish(new Express());
        publisher.publish(new Placed(), PublishOptions.none().routingKey("placed.us"));
        publisher.publish(new Placed(), PublishOptions.none().routingKey("placed.eu"));
        publisher.publish(new OrderEvent(), PublishOptions.none().routingKey("order.eu"));

        assertSeen("parent Placed", "parent OrderEvent");
    }

    @Test
    void a_concrete_parent_warns_of_its_subclasses_until_the_subscription_chooses() {
        start(Subscription.of("warn.unasked").on(OrderEvent.class, noting("unasked")), ORDER, PLACED);
        start(
                Subscription.of("warn.without")
                        .on(OrderEvent.class, noting("without"))
                        .routingKeys(OrderEvent.class, "order.changed"),
                ORDER,
                PLACED);
        start(
                        Subscription.of("warn.with")
                                .on(OrderEvent.class, noting("with"))
                                .on(Placed.class, noting("with")),
                        ORDER,
                        PLACED)
                .publishAll(List.of(new Placed(), new OrderEvent()));

        assertSeen("unasked Placed", "unasked OrderEvent", "without OrderEvent", "with Placed", "with OrderEvent");
        assertThat(lines.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("queue=warn."))
                .singleElement()
                .asString()
                .contains("warn.unasked", "order.placed", "routingKeys");
    }

    @Test
    void the_handler_of_a_concrete_class_does_not_get_the_subclass_that_it_publishes() {
        var enriching = Subscription.of("enriching").concurrency(1).on(OrderEvent.class, (message, tx) -> {
            noting("parent").on(message.withData(message.data()), tx);
            tx.publish(new Placed());
        });
        start(Subscription.of("audit").on(OrderEvent.class, noting("audit")), ORDER, PLACED);
        start(enriching, ORDER, PLACED).publish(new OrderEvent());

        assertSeen("parent OrderEvent", "audit OrderEvent", "audit Placed");
    }

    /** Starts a service without inheritance that answers the first count with a subclass. */
    private void placeAfterCount(boolean takesLists) {
        var placed = new AtomicBoolean();
        BatchHandler<Counted> place = (all, tx) -> {
            if (!placed.getAndSet(true)) tx.publish(new Placed());
        };
        var queue = Subscription.of("placing");
        start(
                takesLists
                        ? queue.onBatch(Counted.class, place)
                        : queue.on(Counted.class, (message, tx) -> place.on(List.of(message), tx)),
                PLACED);
        start(Subscription.of("audit").on(Placed.class, noting("audit")), PLACED);
    }

    private void causeSubclassThenSendAnother(Class<?> parent, EventClass<?>... declared) {
        var publisher = start(
                Subscription.of(QUEUE).concurrency(1).on(parent, (message, tx) -> {
                    seen.add(message.type());
                    tx.publish(new Counted("7"));
                }),
                declared);
        publisher.publish(new Express());
        await().until(() -> seen.contains("audit Placed"));
        publisher.publish(new Express());
    }

    @ParameterizedTest
    @ValueSource(classes = {OrderEvent.class, ShopEvent.class, Audited.class})
    void the_handler_of_a_declared_parent_skips_a_subclass_that_it_has_caused_through_another_service(Class<?> parent) {
        placeAfterCount(false);

        causeSubclassThenSendAnother(parent, EventClass.of(parent, "shop.any"), PLACED, EXPRESS);

        assertSeen("express.placed", "audit Placed", "express.placed");
    }

    @Test
    void the_handler_of_an_undeclared_parent_also_gets_the_types_that_it_has_caused() {
        placeAfterCount(true);

        causeSubclassThenSendAnother(ShopEvent.class, PLACED, EXPRESS);

        assertSeen("express.placed", "audit Placed", "order.placed", "express.placed");
    }

    @Test
    void a_saga_does_not_begin_again_with_a_subclass_that_it_has_caused_after_a_wait() {
        placeAfterCount(true);
        var saga = Saga.named("counting", 1, Counted.class)
                .startedBy(OrderEvent.class, order -> order.getClass().getSimpleName(), order -> new Counted(order.id))
                .waitFor(
                        "urgency",
                        Counted::id,
                        wait -> wait.on(Express.class, order -> order.id, (state, order) -> Outcome.proceed(state))
                                .withoutTimeout())
                .local("count", (state, tx) -> tx.publish(state).data());
        var listener = new TidingsListener() {
            @Override
            public void attempted(EndedAttempt attempt) {
                if (attempt.queue().equals("saga.counting")) seen.add("start");
            }
        };
        var tidings = applications.start(each -> each.store(InMemoryStore.create())
                .event(ORDER)
                .event(PLACED)
                .event(EXPRESS)
                .types(Counted.class)
                .listener(listener)
                .saga(saga));

        tidings.publisher().publish(new OrderEvent());
        assertSeen("start");
        tidings.publisher().publish(new Express());

        assertSeen("start", "start", "audit Placed", "start");
        assertThat(tidings.sagas().find("counting", "Express")).isNotNull();
        assertThat(tidings.sagas().find("counting", "Placed")).isNull();
    }

    @Test
    void a_message_passes_on_only_its_latest_valid_marks() {
        var marks = IntStream.range(0, 100).mapToObj("%08x"::formatted).toList();
        var publisher = start(
                Subscription.of(QUEUE)
                        .on(
                                Counted.class,
                                (message, tx) -> seen.add(
                                        tx.publish(new Placed()).extensions().getOrDefault("tidingsvia", "none"))),
                PLACED);

        publisher.publish(
                new Counted("7"), PublishOptions.none().extension("tidingsvia", String.join(" ", marks) + " junk"));
        publisher.publish(new Counted("8"));

        assertSeen(String.join(" ", marks.subList(68, 100)), "none");
    }

    @JsonIgnoreProperties(value = "paid", allowGetters = true)
    public static class Settled extends OrderEvent {
        private boolean isPaid;

        public boolean isPaid() {
            return isPaid;
        }
    }

    @Test
    void an_inherited_subclass_that_leaves_a_value_out_on_purpose_reaches_its_handler_and_other_programs() {
        var settled = new Settled();
        settled.isPaid = true;
        start(Subscription.of("other").onPattern("order.events", "#", noting("raw")));

        start(on(OrderEvent.class), ORDER, EventClass.of(Settled.class, "order.settled"))
                .publish(settled);

        assertSeen("raw RawData", "parent Settled");
    }

    @Test
    void another_major_version_is_no_subtype_because_publishers_send_both() {
        start(on(Placed.class), PLACED, EventClass.of(Express.class, "order.placed.v2"))
                .publishAll(List.of(new Express(), new Placed()));

        assertSeen("parent Placed");
    }

    @Test
    void a_pattern_on_the_same_queue_keeps_the_subclasses_that_it_matches() {
        start(on(OrderEvent.class).onPattern("order.events", "#", noting("raw")), ORDER, PLACED)
                .publish(new Placed());

        assertSeen("raw RawData");
    }

    @Test
    void a_bare_message_stays_the_parent_if_a_subclass_shares_its_key() {
        start(
                on(OrderEvent.class).typeFrom(Place.routingKey()).atLeastOnce(),
                ORDER.routingKey("order"),
                PLACED.routingKey("order"));

        try (var old = applications.broker().connect()) {
            old.start();
            old.publish(
                    new OutgoingMessage("order.events", "order", MessageProperties.none(), "{}".getBytes(UTF_8)),
                    null,
                    true);
        }

        assertSeen("parent OrderEvent");
    }

    @Test
    void a_bare_subclass_has_the_source_that_is_assumed_for_its_parent() {
        start(
                Subscription.of(QUEUE)
                        .on(OrderEvent.class, (message, tx) -> seen.add(message.type() + " " + message.source()))
                        .typeFrom(Place.header("__TypeId__"))
                        .assumeSource(URI.create("urn:orders"), OrderEvent.class)
                        .atLeastOnce(),
                ORDER,
                PLACED);

        applications.publishRaw(
                MessageProperties.none().headers(Map.of("__TypeId__", Placed.class.getName())), "{}".getBytes(UTF_8));

        assertSeen("order.placed urn:orders");
    }

    @Test
    void a_subclass_starts_a_saga_and_ends_a_wait_unless_it_cannot_be_read() {
        var starting = Saga.named("starting", 1, Counted.class)
                .startedBy(OrderEvent.class, order -> order.id, order -> new Counted(order.id))
                .local("note", (state, tx) -> noted(state, "started"));
        var waiting = Saga.named("waiting", 1, Counted.class)
                .startedBy(Counted.class, Counted::id, counted -> counted)
                .waitFor(
                        "order",
                        Counted::id,
                        wait -> wait.on(OrderEvent.class, order -> order.id, (state, order) -> Outcome.proceed(state))
                                .withoutTimeout())
                .local("note", (state, tx) -> noted(state, "waited"));

        applications
                .start(each -> each.store(InMemoryStore.create())
                        .event(ORDER)
                        .event(PLACED)
                        .event(EXPORTED)
                        .types(Counted.class)
                        .saga(starting)
                        .saga(waiting))
                .publisher()
                .publishAll(List.of(new Counted("7"), new Placed()));

        assertSeen("started", "waited");
        assertLeftOut("saga.waiting.events", "order.exported", Exported.class.getName());
    }

    private Counted noted(Counted state, String text) {
        seen.add(text);
        return state;
    }
}
