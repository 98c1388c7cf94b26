package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.internal.monitoring.TidingsHealthIndicator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Handlers in Spring's transactions that always fail like an outage, or never return. */
@Tag("faults")
class BoundedHandlersTest {

    private static final String SETTINGS = "tidings.subscriptions.\"berths.queue\".";
    private static final String LOCKS_ON_BERTH =
            "select count(*) from pg_locks where relation = 'berth'::regclass and mode = 'RowExclusiveLock'";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void a_handler_that_always_ends_its_session_makes_a_dead_letter() {
        application(jdbc -> jdbc.sql("select pg_terminate_backend(pg_backend_pid())")
                        .query()
                        .listOfRows())
                .run(context -> publishAndAwaitDeadLetter());
    }

    @Test
    void a_timeout_ends_a_statement_of_jdbc_client() {
        application(jdbc -> jdbc.sql("select pg_sleep(600)").query().listOfRows())
                .withPropertyValues(SETTINGS + "timeout=500ms")
                .run(context -> publishAndAwaitDeadLetter());
    }

    @Test
    void a_property_moves_a_handler_to_platform_threads() {
        var thread = new CompletableFuture<Thread>();
        application(jdbc -> {
                    thread.complete(Thread.currentThread());
                    throw new IllegalStateException("no berth");
                })
                .withPropertyValues(SETTINGS + "platform-threads=true")
                .run(context -> publishAndAwaitDeadLetter());

        assertThat(thread.join().isVirtual()).isFalse();
    }

    @Test
    void health_shows_a_handler_that_ignores_its_timeout() {
        var release = new Semaphore(0);
        application(jdbc -> release.acquireUninterruptibly())
                .withPropertyValues(SETTINGS + "timeout=500ms")
                .run(context -> {
                    var health = context.getBean(TidingsHealthIndicator.class);
                    publishAndAwaitDeadLetter();
                    assertThat(health.health().getDetails()).containsKey("stuckHandlers");

                    release.release(1_000);

                    await().until(() ->
                            context.getBean(Tidings.class).stuckHandlers().equals(Map.of()));
                    assertThat(database.berths()).isEmpty();
                });
    }

    private void publishAndAwaitDeadLetter() {
        int before = database.deadLetters();
        harbour.publish(ShipSighted.called("Vasa"));
        await().until(() -> database.deadLetters() == before + 1);
        await().until(() -> database.count(LOCKS_ON_BERTH) == 0);
        assertThat(database.berths()).isEmpty();
    }

    private ApplicationContextRunner application(Consumer<JdbcClient> fault) {
        return database.under(harbour.application(), 4)
                .withBean(Fault.class, () -> new Fault(fault))
                .withBean(Berths.class)
                .withPropertyValues(SETTINGS + "retry.attempts=1");
    }

    record Fault(Consumer<JdbcClient> action) {}

    static class Berths {

        private final JdbcClient jdbc;
        private final Fault fault;

        Berths(JdbcClient jdbc, Fault fault) {
            this.jdbc = jdbc;
            this.fault = fault;
        }

        @Subscribe(queue = "berths.queue")
        void on(ShipSighted ship) {
            try {
                jdbc.sql("insert into berth (ship) values (?)")
                        .param(ship.name())
                        .update();
            } finally { // on a slow machine, the time may run out during the insert
                fault.action().accept(jdbc);
            }
        }
    }
}
