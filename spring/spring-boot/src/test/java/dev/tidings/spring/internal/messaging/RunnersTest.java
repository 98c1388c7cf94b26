package dev.tidings.spring.internal.messaging;

import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.Publisher;
import dev.tidings.spi.Broker;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.lang.annotation.Retention;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** A runner loads what the handlers need. */
class RunnersTest {

    /** An application's own annotation, which has only the name of Spring's. */
    @Retention(RUNTIME)
    @interface Header {}

    public static class Tide {
        public int height;
    }

    /** Its runner publishes a tide, and then calibrates it. */
    static class Gauge implements ApplicationRunner {
        final List<Integer> heights = new CopyOnWriteArrayList<>();
        private final Publisher publisher;
        private final InMemoryBroker broker;
        private volatile int offset;

        Gauge(Publisher publisher, InMemoryBroker broker) {
            this.publisher = publisher;
            this.broker = broker;
        }

        @Override
        public void run(ApplicationArguments arguments) {
            var tide = new Tide();
            tide.height = 3;
            publisher.publish(tide);
            if (arguments.containsOption("tidings.handle-before-runners")) await().until(() -> !heights.isEmpty());
            else assertThat(broker.waiting("gauge")).isOne();
            offset = 100;
        }

        @Subscribe(queue = "gauge")
        void on(@Header Tide tide) {
            heights.add(offset + tide.height);
        }
    }

    @ImportAutoConfiguration(TidingsAutoConfiguration.class)
    static class Coast {
        @Bean
        InMemoryBroker server() {
            return InMemoryBroker.create();
        }

        @Bean
        Broker broker(InMemoryBroker server) {
            return server.connect();
        }

        @Bean
        EventClass<Tide> tide() {
            return EventClass.of(Tide.class, "tide.measured");
        }
    }

    private static ConfigurableApplicationContext run(String... arguments) {
        return new SpringApplicationBuilder(Coast.class, Gauge.class)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=coast")
                .run(arguments);
    }

    @Test
    void a_queue_collects_its_messages_until_the_runners_have_ended() {
        try (var context = run()) {
            await().untilAsserted(() ->
                    assertThat(context.getBean(Gauge.class).heights).containsExactly(103));
        }
    }

    @Test
    void a_runner_may_wait_for_a_handler_if_the_application_says_so() {
        try (var context = run("--tidings.handle-before-runners=true")) {
            await().untilAsserted(() ->
                    assertThat(context.getBean(Gauge.class).heights).containsExactly(3));
        }
    }
}
