package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.spring.internal.monitoring.TidingsHealthIndicator;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.actuate.endpoint.HttpCodeStatusMapper;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Health shows the work that waits for a person and still answers 200. */
class AttentionTest {

    private static final int POOL = 4;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    @Tag("release-large")
    void a_stuck_saga_shows_attention_until_it_continues() {
        database.under(harbour.application(), POOL).run(context -> {
            awaitUp(context);
            assertThat(health(context).getDetails()).containsOnlyKeys("broker");

            database.run("""
                insert into tidings.saga (id, name, version, key, status, reason, state, progress, correlation_id)
                values (gen_random_uuid(), 'voyage', 1, 'Argo', 'STUCK', 'no berth', '{}', '{}', 'c-1')""");
            await().until(() -> health(context).getDetails().containsKey("stuckSagas"));
            assertThat(health(context).getStatus()).isEqualTo(TidingsHealthIndicator.ATTENTION);
            assertThat(health(context).getDetails())
                    .containsEntry("stuckSagas", Map.of("voyage", "1"))
                    .containsKey("broker");

            database.run("update tidings.saga set status = 'COMPENSATED'");
            awaitUp(context);
        });
    }

    @Test
    void dead_letters_and_held_messages_show_attention() {
        database.under(harbour.application(), POOL).run(context -> {
            database.run("""
                insert into tidings.unhandled (queue, state, blocks, attempts, ended, first_failure, last_failure, reason,
                                               exchange, routing_key, properties, body)
                values ('lookout.queue', 'DEAD', false, 1, 1, now(), now(), 'handler-failed', '', 'lookout.queue', '{}', '')""");
            database.run("""
                insert into tidings.outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time,
                                            media_type, correlation_id, body, held_until, reason)
                values (3, nextval('tidings.outbox_id_3'), true, 'ship.events', 'ship.sighted', 'm-1', 'urn:test',
                        'ship.sighted', now(), 'application/json', 'c', '', now() + interval '1 hour',
                        'ACCESS_REFUSED at amqp://sailor:hush@sea')""");

            await().until(() -> health(context).getDetails().containsKey("heldMessages"));

            assertThat(health(context).getStatus()).isEqualTo(TidingsHealthIndicator.ATTENTION);
            assertThat(health(context).getDetails())
                    .containsEntry("deadLetters", Map.of("lookout.queue", "1"))
                    .containsEntry(
                            "heldMessages", Map.of("ship.sighted", "1, because: ACCESS_REFUSED at amqp://******@sea"));
            database.run("delete from tidings.unhandled");
            database.run("delete from tidings.outbox");
        });
    }

    @Test
    @Tag("release-large")
    void an_unreachable_store_shows_attention_without_delay() {
        database.under(harbour.application(), POOL).run(context -> {
            awaitUp(context);
            database.stop();

            await().until(() -> health(context).getDetails().containsKey("store"));

            assertThat(health(context).getDetails().get("store")).asString().startsWith("cannot be looked at: ");
            assertThat(health(context).getStatus()).isEqualTo(TidingsHealthIndicator.ATTENTION);
        });
    }

    @Test
    void attention_shows_in_the_overall_status_with_200() {
        wholeOfHealth().run(context -> {
            assertThat(whole(context, Status.UP, TidingsHealthIndicator.ATTENTION))
                    .isEqualTo(TidingsHealthIndicator.ATTENTION);
            assertThat(whole(context, Status.DOWN, TidingsHealthIndicator.ATTENTION))
                    .isEqualTo(Status.DOWN);
            assertThat(context.getBean(HttpCodeStatusMapper.class).getStatusCode(TidingsHealthIndicator.ATTENTION))
                    .isEqualTo(200);
        });
    }

    @Test
    void the_applications_own_status_order_wins() {
        wholeOfHealth()
                .withPropertyValues("management.endpoint.health.status.order=down,up")
                .run(context -> assertThat(whole(context, Status.UP, TidingsHealthIndicator.ATTENTION))
                        .isEqualTo(Status.UP));
    }

    /** Eureka maps other statuses than Boot's to UNKNOWN, and no instance would get calls. */
    @Test
    void with_eurekas_health_check_the_overall_status_stays_up() {
        wholeOfHealth()
                .withPropertyValues("eureka.client.healthcheck.enabled=true")
                .run(context -> assertThat(whole(context, Status.UP, TidingsHealthIndicator.ATTENTION))
                        .isEqualTo(Status.UP));
    }

    private static ApplicationContextRunner wholeOfHealth() {
        return new ApplicationContextRunner()
                .withInitializer(context -> new PropertyDefaults()
                        .postProcessEnvironment(context.getEnvironment(), new SpringApplication()))
                .withConfiguration(AutoConfigurations.of(
                        HealthContributorRegistryAutoConfiguration.class, HealthEndpointAutoConfiguration.class))
                .withPropertyValues("management.endpoints.web.exposure.include=health");
    }

    private static Status whole(ApplicationContext context, Status... parts) {
        return context.getBean(StatusAggregator.class).getAggregateStatus(parts);
    }

    /** A slow first query shows as ATTENTION. */
    private static void awaitUp(ApplicationContext context) {
        await().until(() -> health(context).getStatus().equals(Status.UP));
    }

    private static Health health(ApplicationContext context) {
        return context.getBean(TidingsHealthIndicator.class).health();
    }
}
