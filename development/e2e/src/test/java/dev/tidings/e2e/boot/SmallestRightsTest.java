package dev.tidings.e2e.boot;

import static dev.tidings.saga.Outcome.proceed;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.e2e.kafka.Ledger;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.doctor.Doctor;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueAccess;
import dev.tidings.saga.Saga;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.Patience;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each use has exactly the rights of the table in docs/guide/kafka.md. */
@Tag("release-large")
class SmallestRightsTest {

    private final SecureKafka kafka = SecureKafka.shared();
    private final Ledger ledger = new Ledger(Ledger.BY_POSITION);
    private final String name = ledger.name;
    private final String bindings = name + ".bindings";

    SmallestRightsTest() throws Exception {
        kafka.create(name, 1, Map.of("flush.messages", "1"));
    }

    @EventType("loan.asked")
    record Asked(@Subject String id) {}

    @CommandType("loan.check")
    record Check(String id) implements Command<Checked> {}

    @ReplyType("loan.checked")
    record Checked(String id) {}

    record Loan(String id) {}

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    @Tag("sample")
    void events_need_only_their_topic_and_the_group() throws Exception {
        grantEvents("plain");
        ledger.start(brokerOf("plain"), ledger.on(name)).close();
        ledger.write(kafka.servers(), 0, 5);

        var service = ledger.start(brokerOf("plain"), ledger.on(name));
        service.publisher().publish(new Ledger.Entry(5));

        ledger.awaitEffects(6);
        await().untilAsserted(() -> assertThat(service.troubles()).isEmpty());
        await().untilAsserted(() ->
                assertThat(doctor()).contains("unread records: 0, members: 1").doesNotContain("queue-missing"));
    }

    @Test
    void a_queue_is_renamed_and_removed_by_a_user_who_may_only_read_the_shared_topic() throws Exception {
        createBindings();
        grantEvents("viewer");
        kafka.grant("viewer", READ, TOPIC, name + "*");
        kafka.grant("viewer", READ, GROUP, name + ".new");
        var former = ledger.start(brokerOf("viewer"), ledger.on(name));
        ledger.write(kafka.servers(), 0, 5);
        ledger.awaitEffects(5);
        former.close();
        ledger.write(kafka.servers(), 5, 10);

        ledger.start(brokerOf("viewer"), ledger.on(name + ".new").formerly(name));
        ledger.awaitEffects(10);
        var leftovers = new Leftovers(ledger.service(), QueueAccess.of(operator()));
        leftovers.remove(name, new Leftovers.Consent("ada", "", false));

        assertThat(leftovers.list()).isEmpty();
        assertThat(doctor()).contains("queue " + name + ".new").doesNotContain("queue-missing");
    }

    @Test
    @Tag("sample")
    void a_backlog_survives_the_loss_and_the_gain_of_the_shared_topic() throws Exception {
        grantEvents("grower");
        var wide = ledger.start(brokerOf(SecureKafka.ROOT), ledger.on(name));
        ledger.write(kafka.servers(), 0, 5);
        ledger.awaitEffects(5);
        wide.close();
        kafka.delete(bindings);
        ledger.write(kafka.servers(), 5, 10);
        var service = ledger.start(brokerOf("grower"), ledger.on(name));
        ledger.awaitEffects(10);

        createBindings();
        grant("grower", bindings, READ, WRITE);

        await().untilAsserted(() -> assertThat(KafkaAccess.of(operator())
                        .once(KafkaOperations::readAll)
                        .queues())
                .containsKey(name));
        service.publisher().publish(new Ledger.Entry(10));
        ledger.awaitEffects(11);
    }

    @Test
    void an_instance_with_more_rights_skips_no_type_that_its_successor_adds() throws Exception {
        grantEvents("plain");
        var old = ledger.start(brokerOf(SecureKafka.ROOT), ledger.on(name));
        old.publisher().publish(new Ledger.Entry(0));
        ledger.awaitEffects(1);
        var loans = new AtomicInteger();

        var next = ledger.start(ledger.builder(brokerOf("plain"))
                .event(EventClass.of(Ledger.Entry.class, "ledger.entry").exchange(name))
                .event(EventClass.of(Loan.class, "loan.granted").exchange(name).subject(Loan::id))
                .subscribe(ledger.on(name).on(Loan.class, (message, tx) -> loans.incrementAndGet())));
        for (int number = 0; number < 20; number++) next.publisher().publish(new Loan("L" + number));
        old.close();

        await().untilAsserted(() -> assertThat(loans).hasValue(20));
    }

    @Test
    void two_instances_outlast_a_time_without_any_right() throws Exception {
        createBindings();
        grantEvents("grower");
        grant("grower", bindings, READ, WRITE);
        ledger.start(brokerOf("grower"), ledger.on(name));
        var service = ledger.start(brokerOf("grower"), ledger.on(name));
        service.publisher().publish(new Ledger.Entry(0));
        ledger.awaitEffects(1);

        kafka.revokeAll("grower");
        ledger.write(kafka.servers(), 1, 10);
        await().untilAsserted(() -> assertThat(service.troubles()).asString().contains("may not describe"));
        grantEvents("grower");

        ledger.awaitEffects(10);
        await().untilAsserted(() -> assertThat(service.troubles()).isEmpty());
        service.publisher().publish(new Ledger.Entry(10));
        ledger.awaitEffects(11);
    }

    @Test
    void a_type_needs_no_right_on_the_topics_that_the_service_leaves_alone() throws Exception {
        grantEvents("plain");
        var seen = new AtomicBoolean();
        var service = ledger.start(ledger.builder(brokerOf("plain"))
                .event(EventClass.of(Loan.class, "loan.granted")
                        .exchange("of-others")
                        .otherExchanges(List.of(name, "of-strangers")))
                .subscribe(Subscription.of(name).on(name, Loan.class, (message, tx) -> seen.set(true))));

        service.publisher().publish(new Loan("7"), PublishOptions.none().exchange(name));

        await().untilTrue(seen);
        await().untilAsserted(() -> assertThat(service.troubles()).isEmpty());
        assertThatThrownBy(() -> service.publisher().publish(new Loan("8"))).hasMessageContaining("of-others");
    }

    @Test
    void a_broadcast_needs_only_its_topic() throws Exception {
        grant("plain", name, READ, WRITE);
        var seen = new AtomicBoolean();
        var service = ledger.start(
                brokerOf("plain"),
                Subscription.of(name).broadcast().on(Ledger.Entry.class, (message, tx) -> seen.set(true)));

        await().until(() -> {
            service.publisher().publish(new Ledger.Entry(0));
            return seen.get();
        });
    }

    @Test
    void a_saga_and_a_request_need_the_shared_topic_and_their_own_replies() throws Exception {
        var replies = name + ".queue.saga.loan.1.replies";
        var answers = name + ".replies.host";
        createBindings();
        for (var topic : List.of("loan.events", "loan.commands", replies, answers)) kafka.create(topic, 1, Map.of());
        for (var topic : List.of(bindings, "loan.events", name + ".queue.saga.loan.*"))
            grant("host", topic, READ, WRITE);
        grant("host", "loan.commands", WRITE);
        grant("host", answers, READ);
        kafka.grant("host", READ, GROUP, "saga.loan*");
        grant("clerk", bindings, READ, WRITE);
        grant("clerk", "loan.commands", READ);
        grant("clerk", replies, WRITE);
        grant("clerk", answers, WRITE);
        kafka.grant("clerk", READ, GROUP, "checks");
        var checked = new AtomicBoolean();
        var saga = Saga.named("loan", 1, Loan.class)
                .startedBy(Asked.class, Asked::id, asked -> new Loan(asked.id()))
                .step(
                        "check",
                        Check.class,
                        loan -> new Check(loan.id()),
                        step -> step.onReply((loan, reply) -> {
                                    checked.set(true);
                                    return proceed(loan);
                                })
                                .readOnly());

        try (var other = new Ledger(Ledger.BY_NUMBER)) {
            other.start(other.builder(brokerOf("clerk"))
                    .subscribe(Subscription.of("checks")
                            .answer(
                                    Check.class,
                                    (message, tx) -> new Checked(message.data().id()))));
            var host = ledger.start(ledger.builder(brokerOf("host")).saga(saga));
            host.publisher().publish(new Asked("7"));

            await().untilTrue(checked);
            assertThat(host.requester().request(new Check("8"), Patience.OF_CONTRACTS))
                    .isEqualTo(new Checked("8"));
        }
    }

    @Test
    void a_publisher_who_may_only_read_the_shared_topic_works_with_or_without_its_entries() throws Exception {
        createBindings();
        grant("viewer", bindings, READ);
        grant("viewer", name, WRITE);
        var entry = EventClass.of(Ledger.Entry.class, "ledger.entry").exchange(name);
        ledger.start(ledger.builder(brokerOf("viewer")).event(entry))
                .publisher()
                .publish(new Ledger.Entry(0));
        ledger.start(brokerOf(SecureKafka.ROOT).consumer(Map.of("auto.offset.reset", "earliest")), ledger.on(name));
        ledger.awaitEffects(1);

        var broker = brokerOf("viewer").build();
        ledger.start(ledger.builder(brokerOf("viewer")).broker(broker).event(entry));

        var needsQueue = new OutgoingMessage(name, "ledger.entry", MessageProperties.none(), new byte[1]);
        assertThat(broker.publish(needsQueue, null, true).toCompletableFuture().get())
                .isInstanceOf(PublishOutcome.Confirmed.class);
    }

    private void createBindings() throws Exception {
        kafka.create(bindings, 1, Map.of("cleanup.policy", "compact"));
    }

    private void grantEvents(String user) throws Exception {
        grant(user, name, READ, WRITE);
        kafka.grant(user, READ, GROUP, name);
    }

    private void grant(String user, String topic, AclOperation... rights) throws Exception {
        for (var right : rights) kafka.grant(user, right, TOPIC, topic);
    }

    private KafkaBroker.Builder brokerOf(String user) throws Exception {
        return kafka.brokerOf(user).prefix(name);
    }

    private EnvironmentVariables operator() {
        return new EnvironmentVariables(ledger.variables(kafka.servers()));
    }

    private String doctor() {
        var request = new Doctor.Request(List.of(name), List.of(), Set.of(), List.of(), null, Duration.ofHours(1));
        return new Doctor(operator(), request, InstantSource.system())
                .diagnose()
                .toString();
    }
}
