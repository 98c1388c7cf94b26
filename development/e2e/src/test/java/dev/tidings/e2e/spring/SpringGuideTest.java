package dev.tidings.e2e.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.resilience4j.Resilience4jBreaker;
import dev.tidings.spi.Broker;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.SubscriptionCustomizer;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Runs the code of docs/guide/publishing.md and handling.md, with an in-memory broker and a real database. */
@Tag("release-examples")
class SpringGuideTest {

    // snippet: spring-event
    @EventType("customer.registered")
    record CustomerRegistered(@Subject UUID customerId, String name) {}
    // end

    @Test
    void a_request_publishes_an_event_that_a_method_handles(@TempDir Path directory) throws Exception {
        try (var database = EmbeddedDatabase.at(directory)
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start();
                var application = start(database)) {
            var answer = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(uri(application))
                                    .header("X-Correlation-Id", "visit-7")
                                    .POST(HttpRequest.BodyPublishers.ofString("Ada"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("X-Correlation-Id")).contains("visit-7");
            var jdbc = application.getBean(JdbcClient.class);
            var greeted = jdbc.sql("select correlation from greeting").query(String.class);
            await().until(() -> greeted.list().equals(List.of("visit-7")));

            var tidings = application.getBean(Tidings.class);
            assertThat(tidings.circuitBreakers()).containsOnlyKeys("greeting.queue");
            var ada = new CustomerRegistered(UUID.randomUUID(), "Ada");
            var events = application.getBean(EventStore.class);
            tidings.inTransaction(
                    tx -> events.append(tx, StreamId.of("customer", "ada"), ExpectedVersion.noStream(), List.of(ada)));
            var names = jdbc.sql("select name from customer_name").query(String.class);
            await().until(() -> names.list().equals(List.of("Ada")));

            var memory = application.getBean(InMemoryBroker.class);
            assertThat(memory.waiting("greeting.queue.dlq")).isZero();
        }
    }

    private static ConfigurableApplicationContext start(EmbeddedDatabase database) {
        return new SpringApplicationBuilder(Application.class, BrokerInMemory.class)
                .run(
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--spring.jmx.enabled=false",
                        "--spring.flyway.enabled=false",
                        "--spring.application.name=customer-service",
                        "--tidings.scan-packages=dev.tidings.e2e.spring",
                        "--spring.datasource.url=" + database.jdbcUrl(),
                        "--spring.datasource.username=" + database.user(),
                        "--spring.datasource.password=" + database.password());
    }

    private static URI uri(ConfigurableApplicationContext application) {
        var server = ((WebServerApplicationContext) application).getWebServer();
        return URI.create("http://127.0.0.1:" + server.getPort() + "/customers");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Desk.class, Customers.class, Greetings.class})
    static class Application {

        // snippet: customizer
        @Bean
        SubscriptionCustomizer mailServerBreaker() {
            var breaker = Resilience4jBreaker.of("mail-server");
            return each -> each.queue().equals("greeting.queue") ? each.circuitBreaker(breaker) : each;
        }
        // end

        // snippet: spring-projection
        @Bean
        Projection customerNames(JdbcClient jdbc) {
            return Projection.named("customer-names")
                    .on(
                            CustomerRegistered.class,
                            (event, tx) -> jdbc.sql("insert into customer_name values (?, ?)")
                                    .params(
                                            event.data().customerId(),
                                            event.data().name())
                                    .update());
        }
        // end
    }

    @Configuration(proxyBeanMethods = false)
    static class BrokerInMemory {

        @Bean
        InMemoryBroker memory() {
            return InMemoryBroker.create();
        }

        @Bean
        Broker broker(InMemoryBroker memory) {
            return memory.connect();
        }
    }

    @RestController
    static class Desk {

        private final Customers customers;

        Desk(Customers customers, JdbcClient jdbc) {
            this.customers = customers;
            jdbc.sql("create table customer (id uuid primary key, name text)").update();
            jdbc.sql("create table customer_name (id uuid primary key, name text)")
                    .update();
            jdbc.sql("create table greeting (event text primary key, correlation text)")
                    .update();
        }

        @PostMapping("/customers")
        void register(@RequestBody String name) {
            customers.register(name);
        }
    }

    // snippet: spring-publish
    @Service
    static class Customers {

        private final JdbcClient jdbc;
        private final Publisher publisher;

        Customers(JdbcClient jdbc, Publisher publisher) {
            this.jdbc = jdbc;
            this.publisher = publisher;
        }

        @Transactional
        public void register(String name) {
            var id = UUID.randomUUID();
            jdbc.sql("insert into customer values (?, ?)").params(id, name).update();
            publisher.publish(new CustomerRegistered(id, name)); // stored with the customer, published after the commit
        }
    }
    // end

    // snippet: spring-subscribe
    @Component
    static class Greetings {

        private final JdbcClient jdbc;

        Greetings(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Subscribe(queue = "greeting.queue")
        void greet(Message<CustomerRegistered> message) {
            jdbc.sql("insert into greeting values (?, ?)")
                    .params(message.id(), message.correlationId())
                    .update();
        }
    }
    // end
}
