package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.Upcaster;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipArrived;
import dev.tidings.spring.Fleet.ShipLost;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Fleet.VoyageEnded;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

class SubscribeTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void a_method_takes_its_parameters_in_any_order() {
        harbour.application()
                .withBean(DataOnly.class)
                .withBean(MessageOnly.class)
                .withBean(AllOfIt.class)
                .run(context -> {
                    var sighted = harbour.publish(ShipSighted.called("Argo"));

                    await().until(() -> harbour.logs().size() == 3);
                    assertThat(harbour.entries())
                            .containsExactlyInAnyOrder("data Argo", "message " + sighted.id(), "all " + sighted.id());
                });
    }

    @Test
    void a_handlers_messages_name_the_handled_message_as_cause() {
        harbour.application().withBean(DataOnly.class).run(context -> {
            var sighted = harbour.publish(ShipSighted.called("Argo"));

            await().until(() -> harbour.logs().size() == 1);
            var log = harbour.logs().getFirst();
            assertThat(log.correlationId()).isEqualTo(sighted.correlationId());
            assertThat(log.causationId()).isEqualTo(sighted.id());
            assertThat(log.source()).hasToString("urn:tidings:app:harbour");
        });
    }

    @Test
    void a_handler_that_throws_publishes_nothing() {
        harbour.application().withBean(Failing.class).run(context -> {
            harbour.publish(ShipSighted.called("Argo"));

            await().until(() -> harbour.broker().waiting("failing.queue.dlq") == 1);
            assertThat(harbour.logs()).isEmpty();
        });
    }

    @Test
    void an_upcaster_bean_changes_older_messages() {
        harbour.application()
                .withBean(DataOnly.class)
                .withBean(
                        Upcaster.class,
                        () -> Upcaster.to("ship.sighted", "1.1.0", data -> data.put("name", "HMS " + data.get("name"))))
                .run(context -> {
                    harbour.publish(ShipSighted.called("Beagle"));

                    await().until(() -> harbour.entries().contains("data HMS Beagle"));
                });
    }

    @Test
    void a_sealed_interface_takes_each_of_its_records() {
        harbour.application().withBean(Voyages.class).run(context -> {
            harbour.publish(new ShipArrived("Argo"));
            harbour.publish(new ShipLost("Erebus"));

            await().until(() -> harbour.logs().size() == 2);
            assertThat(harbour.entries()).containsExactlyInAnyOrder("arrived Argo", "lost Erebus");
        });
    }

    @Test
    void methods_and_beans_may_share_a_queue() {
        harbour.application()
                .withBean(Shared.class)
                .withUserConfiguration(SharedBean.class)
                .withPropertyValues("queue.name=shared.queue")
                .run(context -> {
                    harbour.publish(ShipSighted.called("Argo"));
                    harbour.publish(new ShipArrived("Fram"));
                    harbour.publish(new ShipLost("Erebus"));

                    await().until(() -> harbour.logs().size() == 3);
                    assertThat(harbour.entries())
                            .containsExactlyInAnyOrder("sighted Argo", "arrived Fram", "lost Erebus");
                });
    }

    @Test
    void a_method_is_found_behind_a_proxy() {
        harbour.application()
                .withBean(AllOfIt.class)
                .withBean(ProxyEverything.class)
                .run(context -> {
                    harbour.publish(ShipSighted.called("Argo"));

                    await().until(() -> harbour.logs().size() == 1);
                    assertThat(context.getBean(ProxyEverything.class).calls).containsExactly("on");
                });
    }

    @Test
    void types_below_the_applications_packages_are_registered() {
        harbour.application()
                .withUserConfiguration(OwnPackage.class)
                .withPropertyValues("tidings.scan-packages=")
                .run(context -> assertThat(context.getBean(Publisher.class).publish(new LogWritten("x")))
                        .isNotNull());
    }

    @Test
    void scan_packages_replace_the_applications() {
        harbour.application()
                .run(context -> assertThat(context.getBean(Publisher.class).publish(new LogWritten("x")))
                        .isNotNull());
    }

    @Test
    void outside_a_handler_messages_go_straight_to_the_broker() {
        harbour.application().run(context -> {
            var publisher = context.getBean(Publisher.class);
            publisher.publish(new LogWritten("one"), PublishOptions.none().id("given"));
            publisher.publishAll(List.of(new LogWritten("two"), new LogWritten("three")));

            await().until(() -> harbour.logs().size() == 3);
            assertThat(harbour.entries()).containsExactly("one", "two", "three");
            assertThat(harbour.logs().getFirst().id()).isEqualTo("given");
        });
    }

    @Test
    void it_can_be_switched_off() {
        harbour.application()
                .withPropertyValues("tidings.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(Tidings.class));
    }

    record DataOnly(Publisher publisher) {
        @Subscribe(queue = "data.queue")
        void on(ShipSighted sighted) {
            publisher.publish(new LogWritten("data " + sighted.name()));
        }
    }

    static class MessageOnly {
        private final Publisher publisher;

        MessageOnly(Publisher publisher) {
            this.publisher = publisher;
        }

        @Subscribe(queue = "message.queue", concurrency = 2)
        void on(Message<ShipSighted> message) {
            publisher.publishAll(List.of(new LogWritten("message " + message.id())));
        }
    }

    static class AllOfIt {
        @Subscribe(queue = "all.queue")
        void on(Transaction tx, Message<ShipSighted> message) {
            tx.publish(new LogWritten("all " + message.id()));
        }
    }

    static class Failing {
        private final Publisher publisher;

        Failing(Publisher publisher) {
            this.publisher = publisher;
        }

        @Subscribe(queue = "failing.queue")
        void on(ShipSighted sighted) throws Exception {
            publisher.publish(new LogWritten("never " + sighted.name()));
            throw new Exception("no room on the quay");
        }
    }

    static class Voyages {
        @Subscribe(queue = "voyages.queue")
        void on(VoyageEnded ended, Transaction tx) {
            switch (ended) {
                case ShipArrived arrived -> tx.publish(new LogWritten("arrived " + arrived.name()));
                case ShipLost lost -> tx.publish(new LogWritten("lost " + lost.name()));
            }
        }
    }

    static class Shared {
        @Subscribe(queue = "${queue.name}")
        void sighted(ShipSighted sighted, Transaction tx) {
            tx.publish(new LogWritten("sighted " + sighted.name()));
        }

        @Subscribe(queue = "shared.queue")
        void arrived(ShipArrived arrived, Transaction tx) {
            tx.publish(new LogWritten("arrived " + arrived.name()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class SharedBean {
        @Bean
        Subscription lost(Publisher publisher) {
            return Subscription.of("shared.queue")
                    .on(
                            ShipLost.class,
                            (message, tx) -> publisher.publish(
                                    new LogWritten("lost " + message.data().name())));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage
    static class OwnPackage {}

    /** A proxy around beans by a subclass, as for transactions and security. */
    static class ProxyEverything implements BeanPostProcessor {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Override
        public Object postProcessAfterInitialization(Object bean, String beanName) {
            if (!(bean instanceof AllOfIt)) return bean;
            var proxy = new ProxyFactory(bean);
            proxy.setProxyTargetClass(true);
            proxy.addAdvice((MethodInterceptor) call -> {
                calls.add(call.getMethod().getName());
                return call.proceed();
            });
            return proxy.getProxy();
        }
    }
}
