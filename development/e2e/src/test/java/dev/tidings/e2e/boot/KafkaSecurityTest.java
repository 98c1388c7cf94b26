package dev.tidings.e2e.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.tidings.BrokerStatus;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;

/** Spring applications on a Kafka with TLS, passwords and rights. */
@Tag("release-large")
class KafkaSecurityTest {
    private static final Pattern TOPIC = Pattern.compile("the topic (\\S+) \\(partitions: (\\d+)(.*?)\\)");
    private static final Pattern SETTING = Pattern.compile("([a-z.]+)=([\\w-]+)");
    private static final Pattern RIGHTS =
            Pattern.compile("Read and Write on the topics \\[(.*?)], Read on the topics \\[(.*?)]"
                    + " and the groups \\[(.*?)], Describe on \\[(.*?)], and Write where it publishes");

    private final SecureKafka kafka = SecureKafka.shared();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final List<Logger> loggers = Stream.of("dev.tidings", "org.apache.kafka")
            .map(name -> (Logger) LoggerFactory.getLogger(name))
            .toList();
    private final LogLines log = new LogLines();

    KafkaSecurityTest() throws Exception {}

    @EventType("door.opened")
    record Opened(String name) {}

    @EventType("gate.closed")
    record Closed(String name) {}

    @CommandType("key.cut")
    record Cut(String name) implements Command<Key> {}

    @ReplyType("key.made")
    record Key(String name) {}

    @BeforeEach
    void readTheLog() {
        log.start();
        for (var logger : loggers) {
            logger.addAppender(log);
            logger.setAdditive(false);
            logger.setLevel(Level.DEBUG);
        }
    }

    @AfterEach
    void the_log_has_no_secret() {
        for (var logger : loggers) {
            logger.setLevel(null);
            logger.setAdditive(true);
            logger.detachAppender(log);
        }
        assertThat(log.lines)
                .isNotEmpty()
                .filteredOn(line -> line.contains("s3cret"))
                .isEmpty();
    }

    @Test
    void a_service_works_with_only_the_topics_and_rights_that_its_failed_start_lists() throws Exception {
        var properties = kafka.propertiesOf("modest");
        properties.put("tidings.broker.topology", "verify");
        properties.put("tidings.broker.kafka.prefix", "modest");
        Subscription[] subscriptions = {
            Subscription.of("porter").on(Opened.class, (message, tx) -> seen.add("porter")),
            Subscription.of("lamp").broadcast().on(Closed.class, (message, tx) -> seen.add("lamp")),
            Subscription.of("smith").answer(Cut.class, (message, tx) -> new Key("brass"))
        };
        var error = failureOf(properties, subscriptions);
        createTopicsOf(error);
        grantRightsOf(error);
        assertThat(error).contains("A broadcast needs Read on its topic");
        kafka.grant("modest", AclOperation.READ, ResourceType.TOPIC, "gate.events");
        kafka.grant("modest", AclOperation.READ, ResourceType.TOPIC, "modest.replies.lodge");
        for (var published : List.of("door.events", "gate.events", "key.commands", "modest.replies.lodge"))
            kafka.grant("modest", AclOperation.WRITE, ResourceType.TOPIC, published);

        try (var application = started(properties, subscriptions)) {
            var tidings = application.getBean(Tidings.class);
            tidings.publisher().publish(new Opened("front"));
            await().until(() -> {
                tidings.publisher().publish(new Closed("back"));
                return seen.containsAll(List.of("porter", "lamp"));
            });
            assertThat(tidings.requester().request(new Cut("front"), Duration.ofMinutes(1)))
                    .isEqualTo(new Key("brass"));

            var broker = application.getBean(Broker.class);
            await().untilAsserted(
                            () -> assertThat(broker.depths(List.of("porter")).values())
                                    .singleElement()
                                    .matches(depth -> depth.waiting() == 0));
            assertThat(broker.conditions()).isEmpty();
        }
    }

    private void createTopicsOf(String error) throws Exception {
        for (var topic : TOPIC.matcher(error).results().toList())
            kafka.create(
                    topic.group(1),
                    Integer.parseInt(topic.group(2)),
                    SETTING.matcher(topic.group(3))
                            .results()
                            .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2))));
    }

    private void grantRightsOf(String error) throws Exception {
        var rights = RIGHTS.matcher(error);
        assertThat(rights.find()).as(error).isTrue();
        grantEach(AclOperation.READ, ResourceType.TOPIC, rights.group(1) + ", " + rights.group(2));
        grantEach(AclOperation.WRITE, ResourceType.TOPIC, rights.group(1));
        grantEach(AclOperation.READ, ResourceType.GROUP, rights.group(3));
        grantEach(AclOperation.DESCRIBE, ResourceType.TOPIC, rights.group(4));
    }

    private void grantEach(AclOperation operation, ResourceType type, String names) throws Exception {
        for (var name : names.split(", ", -1)) kafka.grant("modest", operation, type, name);
    }

    @Test
    void a_trust_store_in_a_file_works_like_a_bundle() throws Exception {
        try (var application = started(withTrustStore(Authority.PASSWORD))) {
            assertThat(application.getBean(Broker.class).status()).isInstanceOf(BrokerStatus.Connected.class);
        }
    }

    @Test
    @Tag("sample")
    void a_wrong_password_of_the_trust_store_fails_the_start() throws Exception {
        assertThat(failureOf(withTrustStore("s3cret-of-old"))).contains("stranger.p12", "password was incorrect");
    }

    private Map<String, Object> withTrustStore(String password) throws Exception {
        var properties = rootWith("spring.kafka.ssl.bundle", "");
        properties.put(
                "spring.kafka.ssl.trust-store-location",
                "file:" + kafka.authority().storeFile("stranger"));
        properties.put("spring.kafka.ssl.trust-store-password", password);
        return properties;
    }

    @Test
    @Tag("sample")
    void a_wrong_password_fails_the_start() throws Exception {
        assertThat(failureOf(rootWith("spring.kafka.jaas.options.password", "s3cret-of-old")))
                .contains("Invalid username or password", "localhost:" + kafka.port());
    }

    @ParameterizedTest
    @ValueSource(strings = {" required password=my s3cret;", " s3cret;", " required password=\"s3cret\""})
    @Tag("sample")
    void a_malformed_login_fails_the_start(String rest) throws Exception {
        assertThat(failureOf(rootWith("spring.kafka.properties.sasl.jaas.config", SecureKafka.MODULE + rest)))
                .contains("sasl.jaas.config");
    }

    @Test
    @Tag("sample")
    void a_certificate_of_an_unknown_authority_fails_the_start() throws Exception {
        var trusted = "file:" + kafka.authority().certificate("stranger");

        assertThat(failureOf(rootWith("spring.ssl.bundle.pem.kafka.truststore.certificate", trusted)))
                .contains("SSL handshake failed", "PKIX");
    }

    @Test
    @Tag("sample")
    void a_certificate_for_another_host_fails_the_start() throws Exception {
        assertThat(failureOf(rootWith("spring.kafka.bootstrap-servers", "127.0.0.1:" + kafka.port())))
                .contains("No subject alternative names");
    }

    @Test
    void a_forbidden_topic_is_refused_until_the_grant_and_harms_no_other() throws Exception {
        for (var topic : List.of("writer.own", "hidden", "visible")) kafka.create(topic, 1, Map.of());
        kafka.grant("writer", AclOperation.DESCRIBE, ResourceType.TOPIC, "visible");

        try (var application = started(ownerOfItsTopics("writer"))) {
            var broker = application.getBean(Broker.class);
            for (var forbidden : List.of("hidden", "visible")) {
                var before = publish(broker, "writer.own");
                var refused = publish(broker, forbidden);
                var after = publish(broker, "writer.own");

                assertThat(refused.get())
                        .isInstanceOf(PublishOutcome.Refused.class)
                        .asString()
                        .contains(forbidden);
                assertThat(List.of(
                                before.get(),
                                after.get(),
                                publish(broker, "writer.own").get()))
                        .containsOnly(new PublishOutcome.Confirmed());
                kafka.grant("writer", AclOperation.WRITE, ResourceType.TOPIC, forbidden);
                await().until(() -> publish(broker, forbidden).get() instanceof PublishOutcome.Confirmed);
            }
        }
    }

    @Test
    @Tag("sample")
    void a_forbidden_group_is_a_condition_until_the_grant_and_loses_nothing() throws Exception {
        kafka.grant("reader", AclOperation.READ, ResourceType.GROUP, "allowed");
        var queues = Set.of("allowed", "forbidden");
        var bindings = queues.stream()
                .map(queue -> new Topology.Binding("reader.news", "#", queue))
                .collect(Collectors.toSet());

        try (var application = started(ownerOfItsTopics("reader"))) {
            var broker = application.getBean(Broker.class);
            broker.declare(new Topology(Set.of("reader.news"), queues, Set.of(), bindings))
                    .toCompletableFuture()
                    .get();
            for (var queue : queues)
                broker.consume(queue, 1, delivery -> {
                    seen.add(queue);
                    delivery.ack();
                });
            publish(broker, "reader.news").get();

            await().untilAsserted(() -> assertThat(broker.conditions())
                    .singleElement()
                    .asString()
                    .contains("Grant Read on the group forbidden"));
            await().until(() -> seen.equals(List.of("allowed")));
            await().untilAsserted(() -> assertThat(broker.depths(queues)).containsKey("allowed"));

            kafka.grant("reader", AclOperation.READ, ResourceType.GROUP, "forbidden");

            await().until(() ->
                    seen.contains("forbidden") && broker.conditions().isEmpty());
        }
    }

    private Map<String, Object> ownerOfItsTopics(String user) throws Exception {
        kafka.grant(user, AclOperation.ALL, ResourceType.TOPIC, user + ".*");
        var properties = kafka.propertiesOf(user);
        properties.put("tidings.broker.kafka.prefix", user);
        return properties;
    }

    private Map<String, Object> rootWith(String key, String value) throws Exception {
        var properties = kafka.propertiesOf(SecureKafka.ROOT);
        properties.put(key, value);
        return properties;
    }

    private static CompletableFuture<PublishOutcome> publish(Broker broker, String topic) {
        return broker.publish(new OutgoingMessage(topic, "news", MessageProperties.none(), new byte[1]), "key", false)
                .toCompletableFuture();
    }

    private static String failureOf(Map<String, Object> properties, Subscription... subscriptions) {
        var failure = assertThatThrownBy(
                        () -> started(properties, subscriptions).close())
                .actual();
        assertThat(Throwables.getStackTrace(failure)).doesNotContain("s3cret");
        return String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
    }

    private static AnnotationConfigApplicationContext started(
            Map<String, Object> properties, Subscription... subscriptions) {
        properties.put("spring.application.name", "lodge");
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.register(SslAutoConfiguration.class, TidingsAutoConfiguration.class);
        for (var each : subscriptions) context.registerBean(each.queue(), Subscription.class, () -> each);
        if (subscriptions.length > 0) context.registerBean(Store.class, () -> InMemoryStore.create());
        context.refresh();
        return context;
    }
}
