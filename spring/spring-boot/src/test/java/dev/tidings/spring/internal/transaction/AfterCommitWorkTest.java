package dev.tidings.spring.internal.transaction;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Correlation;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Recurring;
import dev.tidings.Subscription;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipArrived;
import dev.tidings.spring.Harbour;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Messages leave after the callbacks of their transaction, such as the eviction from a transaction-aware cache. */
@Tag("faults")
class AfterCommitWorkTest {

    /** A time-ordered id from 2026. */
    private static final String OLD_ID = "019b76db-9260-7000-af9e-2a75a9c7451a";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final AtomicInteger others = new AtomicInteger();

    /** The first two are sent by their committer, and the others by the relay. */
    enum Way {
        PLAIN,
        WITH_JPA,
        OLD_CAUSE,
        REPEATABLE_READ,
        MANY_MESSAGES
    }

    @ParameterizedTest
    @EnumSource
    void a_handler_begins_after_the_callbacks_and_other_messages_do_not_wait(Way way) {
        application(way == Way.WITH_JPA).run(context -> {
            var publisher = context.getBean(Publisher.class);
            var template = template(context);
            if (way == Way.REPEATABLE_READ) template.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
            var options = way == Way.OLD_CAUSE
                    ? PublishOptions.none().correlation(new Correlation(OLD_ID, OLD_ID, null, null))
                    : PublishOptions.none();
            int count = way == Way.MANY_MESSAGES ? 101 : 1;
            var duringCallback = new ArrayList<String>();
            awaitReservations(context);

            template.executeWithoutResult(status -> {
                for (int i = 0; i < count; i++) publisher.publish(new ShipArrived("Argo"), options.subject("ship" + i));
                afterCommit(() -> duringCallback.addAll(handledWhileRelayPasses()));
                markCommit();
            });

            assertThat(duringCallback).isEmpty();
            await().until(() -> handled.size() == count);
        });
    }

    @Test
    void a_callback_that_waits_for_the_handler_of_its_message_ends() {
        application(false).run(context -> {
            awaitReservations(context);

            template(context).executeWithoutResult(status -> {
                context.getBean(Publisher.class).publish(new ShipArrived("Argo"));
                afterCommit(() -> await().until(() -> !handled.isEmpty()));
            });

            await().until(() -> database.count("select count(*) from tidings.outbox") == 0);
            assertThat(handled).containsExactly("Argo");
        });
    }

    @Test
    void a_handler_begins_after_the_eviction_that_the_transactional_method_declares() {
        var duringEviction = new ArrayList<>(List.of("no eviction"));
        var prices = new ConcurrentMapCache("prices") {
            @Override
            public void evict(Object key) {
                duringEviction.clear();
                duringEviction.addAll(handledWhileRelayPasses());
            }
        };
        var caches = new SimpleCacheManager();
        caches.setCaches(List.of(prices));
        application(false)
                .withUserConfiguration(CacheOutside.class, Prices.class)
                .withBean(CacheManager.class, () -> caches)
                .run(context -> {
                    awaitReservations(context);

                    context.getBean(Prices.class).change(context.getBean(Publisher.class));

                    assertThat(duringEviction).isEmpty();
                    await().until(() -> handled.size() == 1);
                });
    }

    /** As by default, the cache's advice is outside that of the transaction. */
    @EnableCaching(order = Ordered.LOWEST_PRECEDENCE - 1)
    @EnableTransactionManagement
    static class CacheOutside {}

    static class Prices {
        @Transactional
        @CacheEvict(cacheNames = "prices", key = "'tea'")
        public void change(Publisher publisher) {
            publisher.publish(new ShipArrived("Argo"));
            markCommit();
        }
    }

    @Test
    void a_slow_callback_before_the_commit_of_a_tick_has_no_timeout_of_tidings() {
        var timeout = new CompletableFuture<String>();
        var ticks = Recurring.of("tide", "* * * * * *", UTC, ShipArrived.class, tick -> new ShipArrived("Argo"));
        var running = new CompletableFuture<JdbcTemplate>();
        var subscription = Subscription.of("tides.queue")
                .on(
                        ShipArrived.class,
                        (message, tx) -> TransactionSynchronizationManager.registerSynchronization(
                                new TransactionSynchronization() {
                                    @Override
                                    public void beforeCommit(boolean readOnly) {
                                        timeout.complete(running.join()
                                                .queryForObject(
                                                        "show idle_in_transaction_session_timeout", String.class));
                                    }
                                }));
        database.under(harbour.application(), 8)
                .withBean(Subscription.class, () -> subscription)
                .withBean(Recurring.class, () -> ticks)
                .run(context -> {
                    running.complete(new JdbcTemplate(context.getBean(DataSource.class)));

                    assertThat(timeout.get()).isEqualTo("0");
                });
    }

    private static void markCommit() {
        database.run("drop table if exists slow; create table slow as select now() as since");
    }

    /** The reservation is bounded, so a slow machine may have outlasted it. The result is empty then. */
    private List<String> handledWhileRelayPasses() {
        letRelayPass();
        var seen = List.copyOf(handled);
        return database.count("select count(*) from slow where since < now() - interval '2 s'") > 0 ? List.of() : seen;
    }

    /** An instance reserves rows once its relay has met the database. */
    private void awaitReservations(ApplicationContext context) {
        template(context)
                .executeWithoutResult(status -> context.getBean(Publisher.class).publish(new LogWritten("first")));
        harbour.entriesAfterAll(database);
    }

    /** Waits until the relay has sent a row that nobody has announced, for which it reads all lanes. */
    private void letRelayPass() {
        var id = "other" + others.incrementAndGet();
        database.run("""
            insert into tidings.outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time,
                                        media_type, correlation_id, body)
            values (0, nextval('tidings.outbox_id_0'), false, '', 'outside.queue', '%1$s', 'urn:test', 'log.written', now(),
                    'application/json', '%1$s', '{"id": "%1$s", "timestamp": "2026-01-01T00:00:00Z", "type": "log.written",
                                                  "data": {"entry": "%1$s"}}')""".formatted(id));
        database.run("notify tidings_outbox");
        await().until(() -> harbour.entries().contains(id));
        harbour.awaitEmpty("arrivals.queue");
    }

    private static void afterCommit(Runnable work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                work.run();
            }
        });
    }

    private static TransactionTemplate template(ApplicationContext context) {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    private ApplicationContextRunner application(boolean hasJpa) {
        var subscription = Subscription.of("arrivals.queue")
                .on(
                        ShipArrived.class,
                        (message, tx) -> handled.add(message.data().name()));
        var application = database.under(harbour.application(), 8).withBean(Subscription.class, () -> subscription);
        return hasJpa ? Ledger.withJpa(application) : application;
    }
}
