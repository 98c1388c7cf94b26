package dev.tidings.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.spring.Fleet.ShipArrived;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Fleet.VoyageEnded;
import dev.tidings.spring.internal.properties.ConfigurationFailureAnalyzer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A wrong configuration fails startup with a remedy. */
class StartupErrorsTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void without_a_broker_uri_the_error_names_the_key() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues("spring.application.name=harbour")
                .run(context -> assertThat(failureOf(context))
                        .contains("tidings.broker.uri is not set", "amqp://user:password@host", "TIDINGS_BROKER_URI"));
    }

    @Test
    void without_a_source_the_error_names_both_keys() {
        harbour.application()
                .withPropertyValues("spring.application.name=")
                .run(context -> assertThat(failureOf(context))
                        .contains("tidings.source is not set", "spring.application.name"));
    }

    @ParameterizedTest
    @CsvSource({
        "tidings.broker.uri, http://rabbit:5672, does not begin with amqp://",
        "tidings.broker.uri, amqp://, neither a name nor an IP address",
        "tidings.broker.uri, rabbit, does not begin with amqp://",
        "tidings.broker.uri, amqp://u:p@ss#w@rabbit, @ is %40",
        "tidings.broker.uri, amqp://u:p@rabbit?verify=none, Use heartbeat",
        "tidings.broker.confirm-timeout, 0s, Set it to",
        "tidings.broker.max-in-flight, 0, Set it to 1",
        "tidings.limits.max-bytes, 0B, Set it to",
        "tidings.limits.max-bytes, 3GB, Set it to",
        "tidings.limits.max-depth, 0, Set it to",
        "tidings.store.inbox-retention, 23h, Set it to 1d",
        "tidings.store.retention, 23h, Set it to a duration from 1d",
        "tidings.start-timeout, -1s, is negative",
        "tidings.drain-timeout, -1s, is negative",
        "tidings.source, two words, URI",
        "tidings.subscriptions.sighted.queue.concurrency, many, Set it to a number from 1 to 32767",
        "tidings.subscriptions.sighted.queue.concurrency, 0, Set it to a number from 1 to 32767",
        "tidings.subscriptions.sighted.queue.timeout, 0s, Set it to a duration such as 30s",
        "tidings.subscriptions.sighted.queue.type-from, __TypeId__, a place is header:<name>",
        "tidings.subscriptions.sighted.queue.id-from, field:, a field needs a name",
        "tidings.subscriptions.sighted.queue.assume-source, a b, Set it to a URI",
        "tidings.subscriptions.sighted.queue.batched, 51, Set it to a number from 1 to 50",
        "tidings.subscriptions.sighted.queue.at-least-once, maybe, Set it to true or false",
        "tidings.subscriptions.sighted.queue.colour, red, is not a setting of a subscription",
        "tidings.subscriptions.other.queue.concurrency, 2, there is no subscription to the queue other.queue",
    })
    void a_wrong_property_is_named_with_its_remedy(String key, String value, String told) {
        harbour.application()
                .withBean(Sighted.class)
                .withPropertyValues(key + "=" + value)
                .run(context -> assertThat(failureOf(context)).contains(key, told));
    }

    @Test
    void a_setting_for_an_unknown_queue_lists_the_queues() {
        harbour.application()
                .withBean(Sighted.class)
                .withPropertyValues("tidings.subscriptions.sigthed.queue.concurrency=2")
                .run(context -> assertThat(failureOf(context)).contains("The queues are: sighted.queue."));
    }

    @ParameterizedTest
    @MethodSource("methodsThatCannotWork")
    void an_invalid_method_is_named_with_its_class(Class<?> bean, String told) {
        harbour.application()
                .withBean(bean)
                .run(context -> assertThat(failureOf(context)).contains(bean.getName() + ".", told));
    }

    static Stream<Arguments> methodsThatCannotWork() {
        return Stream.of(
                arguments(PrivateMethod.class, "is private"),
                arguments(StaticMethod.class, "is static"),
                arguments(FinalMethod.class, "is final"),
                arguments(Returning.class, "returns String"),
                arguments(NoMessage.class, "takes no message"),
                arguments(TwoMessages.class, "takes two messages"),
                arguments(BadParameter.class, "cannot take java.lang.String"),
                arguments(NoEvent.class, "cannot take"),
                arguments(AnyMessage.class, "cannot take dev.tidings.Message<?>"),
                arguments(Asynchronous.class, "is @Async"),
                arguments(NewTransaction.class, "leaves the message's transaction"),
                arguments(NoTransaction.class, "leaves the message's transaction"),
                arguments(NeverTransaction.class, "leaves the message's transaction"),
                arguments(BadQueue.class, "Invalid queue name 'two words'"),
                arguments(BadConcurrency.class, "concurrency must be 1 to 32767"));
    }

    @Test
    void two_handlers_of_one_type_are_both_named() {
        harbour.application()
                .withBean(Sighted.class)
                .withBean(SightedToo.class)
                .run(context -> assertThat(failureOf(context))
                        .contains(
                                ShipSighted.class.getName(),
                                "sighted.queue",
                                Sighted.class.getName() + ".on",
                                SightedToo.class.getName() + ".again"));
    }

    @Test
    void a_record_and_its_sealed_interface_clash() {
        harbour.application()
                .withBean(ArrivedTwice.class)
                .run(context -> assertThat(failureOf(context))
                        .contains(
                                ShipArrived.class.getName(),
                                ArrivedTwice.class.getName() + ".ended",
                                ArrivedTwice.class.getName() + ".arrived"));
    }

    @Test
    void a_subscription_bean_and_a_method_clash() {
        var bean = Subscription.of("sighted.queue").on(ShipSighted.class, (message, tx) -> {});
        harbour.application()
                .withBean(Sighted.class)
                .withBean("lookout", Subscription.class, () -> bean)
                .run(context -> assertThat(failureOf(context))
                        .contains(Sighted.class.getName() + ".on", "Subscription bean 'lookout'"));
    }

    @Test
    void a_method_behind_an_interface_proxy_fails_startup() {
        harbour.application()
                .withBean(Hidden.class)
                .withUserConfiguration(ProxiesByInterface.class)
                .run(context -> assertThat(failureOf(context))
                        .contains(Hidden.class.getName() + ".on", "is hidden by an interface proxy"));
    }

    private static String failureOf(AssertableApplicationContext context) {
        assertThat(context).hasFailed();
        var failure = requireNonNull(context.getStartupFailure());
        var analysis = requireNonNull(new ConfigurationFailureAnalyzer().analyze(failure), failure::toString);
        return analysis.getDescription() + " " + analysis.getAction();
    }

    static class Sighted {
        @Subscribe(queue = "sighted.queue")
        void on(ShipSighted sighted) {}
    }

    static class SightedToo {
        @Subscribe(queue = "sighted.queue")
        void again(Message<ShipSighted> sighted) {}
    }

    static class ArrivedTwice {
        @Subscribe(queue = "ended.queue")
        void ended(VoyageEnded ended) {}

        @Subscribe(queue = "ended.queue")
        void arrived(ShipArrived arrived) {}
    }

    static class PrivateMethod {
        @Subscribe(queue = "a.queue")
        @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // private on purpose
        private void on(ShipSighted sighted) {}
    }

    static class StaticMethod {
        @Subscribe(queue = "a.queue")
        static void on(ShipSighted sighted) {}
    }

    static class FinalMethod {
        @Subscribe(queue = "a.queue")
        final void on(ShipSighted sighted) {}
    }

    static class Returning {
        @Subscribe(queue = "a.queue")
        String on(ShipSighted sighted) {
            return sighted.name();
        }
    }

    static class NoMessage {
        @Subscribe(queue = "a.queue")
        void on(Transaction tx) {}
    }

    static class TwoMessages {
        @Subscribe(queue = "a.queue")
        void on(ShipSighted sighted, ShipArrived arrived) {}
    }

    static class BadParameter {
        @Subscribe(queue = "a.queue")
        void on(ShipSighted sighted, String name) {}
    }

    record Unmarked(String name) {}

    static class NoEvent {
        @Subscribe(queue = "a.queue")
        void on(Unmarked unmarked) {}
    }

    static class AnyMessage {
        @Subscribe(queue = "a.queue")
        void on(Message<?> message) {}
    }

    static class Asynchronous {
        @Async
        @Subscribe(queue = "a.queue")
        void on(ShipSighted sighted) {}
    }

    static class NewTransaction {
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @Subscribe(queue = "a.queue")
        void on(ShipSighted sighted) {}
    }

    static class NoTransaction {
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        @Subscribe(queue = "a.queue")
        void on(ShipSighted sighted) {}
    }

    @Transactional(propagation = Propagation.NEVER)
    static class NeverTransaction {
        @Subscribe(queue = "a.queue")
        void on(ShipSighted sighted) {}
    }

    static class BadQueue {
        @Subscribe(queue = "two words")
        void on(ShipSighted sighted) {}
    }

    static class BadConcurrency {
        @Subscribe(queue = "a.queue", concurrency = -1)
        void on(ShipSighted sighted) {}
    }

    interface Lookout {
        void look();
    }

    static class Hidden implements Lookout {
        @Override
        public void look() {}

        @Transactional
        @Subscribe(queue = "a.queue")
        void on(ShipSighted sighted) {}
    }

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    static class ProxiesByInterface {}
}
