package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Publisher;
import dev.tidings.TidingsException;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.ProgramRunner;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.SubscriptionCustomizer;
import io.github.resilience4j.bulkhead.annotation.Bulkhead;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.retry.annotation.Retry;
import io.github.resilience4j.spring6.fallback.FallbackDecorators;
import io.github.resilience4j.spring6.fallback.FallbackExecutor;
import io.github.resilience4j.spring6.retry.configure.RetryAspect;
import io.github.resilience4j.spring6.retry.configure.RetryConfigurationProperties;
import io.github.resilience4j.spring6.spelresolver.SpelResolver;
import io.github.resilience4j.timelimiter.annotation.TimeLimiter;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.NameMatchMethodPointcut;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Aspects that repeat a handler, or keep its exception from Tidings. */
@Tag("faults")
@ExtendWith(OutputCaptureExtension.class)
class AspectsTest {
    private static final String QUEUE = "aspects.queue";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final List<String> attempts = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(
            classes = {
                BySpring.class,
                ByResilience4j.class,
                InScope.class,
                Nested.class,
                ByCalledBean.class,
                FailingAfterwards.class,
                InOwnTransactions.class,
                ByInterceptor.class
            })
    void a_repeated_call_takes_effect_once_within_one_attempt(Class<?> handler) {
        handleTen(application(handler), Backoff.none());

        assertThat(database.berths()).hasSize(10).containsExactlyInAnyOrderElementsOf(harbour.entries());
        assertThat(attempts).hasSize(10).containsOnly("HANDLED null");
    }

    @Test
    void a_repeated_call_that_has_marked_the_transaction_takes_effect_once_in_the_next_attempt() {
        handleTen(
                application(WithTransactional.class),
                Backoff.fixed(Duration.ofMillis(1)).attempts(2));

        assertThat(database.berths()).hasSize(10).containsExactlyInAnyOrderElementsOf(harbour.entries());
    }

    @ParameterizedTest
    @ValueSource(classes = {WithFallback.class, Lenient.class})
    void a_swallowed_failure_commits_and_operators_see_it(Class<?> handler, CapturedOutput log) {
        handleTen(application(handler).withPropertyValues("tidings.store.history=true"), Backoff.none());

        assertThat(database.berths()).hasSize(10);
        assertThat(attempts).hasSize(10).containsOnly("HANDLED java.lang.IllegalStateException");
        assertThat(database.texts("select detail from tidings.message_history where event = 'HANDLED'"))
                .hasSize(10)
                .containsOnly("java.lang.IllegalStateException");
        assertThat(log).contains("handled despite a failure", "the first call fails");
    }

    @ParameterizedTest
    @ValueSource(classes = {WithFallback.class, Lenient.class})
    void a_swallowed_failure_of_a_publish_commits_nothing(Class<?> handler) {
        handleTen(application(handler).withPropertyValues("undeclared=true"), Backoff.none());

        assertThat(database.berths()).isEmpty();
        assertThat(database.deadLetters()).isEqualTo(10);
    }

    @Test
    void operators_see_a_message_for_which_an_aspect_skips_the_method(CapturedOutput log) {
        handleTen(application(Skipped.class), Backoff.none());

        assertThat(attempts).hasSize(10).doesNotContain("HANDLED null");
        assertThat(log).contains("An aspect has not called " + Handler.class.getName());
    }

    @ParameterizedTest
    @ValueSource(classes = {TimeLimited.class, OnOtherThreads.class})
    void an_aspect_that_would_keep_messages_from_the_method_is_refused(Class<?> handler) {
        application(handler).run(context -> assertThat(context).getFailure().hasStackTraceContaining("Remove it"));
    }

    @ParameterizedTest
    @CsvSource({"Cached, @Cacheable", "AlsoListener, Spring listener"})
    void an_annotation_that_would_lose_or_double_a_message_is_refused(String handler, String words) throws Exception {
        application(Class.forName(getClass().getName() + "$" + handler))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(handler + ".on")
                        .hasStackTraceContaining(words));
    }

    @Test
    void a_call_that_cannot_be_undone_beside_entities_is_repeated_with_its_whole_handler() {
        database.run("drop table if exists ledger");
        database.run(Ledger.TABLE);

        handleTen(
                Ledger.withJpa(application(AfterEntities.class)),
                Backoff.fixed(Duration.ofMillis(1)).attempts(2));

        assertThat(database.berths()).hasSize(10).containsExactlyInAnyOrderElementsOf(harbour.entries());
        assertThat(database.count("select count(*) from ledger")).isEqualTo(10);
    }

    @Test
    void the_entities_of_an_outer_aspect_stay_managed() {
        database.run("drop table if exists ledger");
        database.run(Ledger.TABLE);

        handleTen(
                Ledger.withJpa(application(Audited.class)),
                Backoff.fixed(Duration.ofMillis(1)).attempts(2));

        assertThat(database.berths()).hasSize(10).containsExactlyInAnyOrderElementsOf(harbour.entries());
        assertThat(database.texts("select balance::text from ledger"))
                .hasSize(10)
                .containsOnly("1");
    }

    private ApplicationContextRunner application(Class<?> handler) {
        return database.under(harbour.applicationWithoutHealing(), 6)
                .withUserConfiguration(Aspects.class, Berths.class, handler)
                .withBean(TidingsListener.class, () -> new TidingsListener() {
                    @Override
                    public void attempted(EndedAttempt attempt) {
                        attempts.add(attempt.result() + " " + attempt.error());
                    }
                });
    }

    private void handleTen(ApplicationContextRunner application, Backoff retry) {
        application
                .withBean(
                        SubscriptionCustomizer.class,
                        () -> each -> each.retry(retry).concurrency(1).batched(4))
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    database.run("delete from tidings.unhandled; delete from tidings.message_history");
                    for (int i = 0; i < 10; i++) harbour.publish(ShipSighted.called("ship " + i));
                    harbour.awaitEmpty(QUEUE);
                    await().until(() ->
                            database.count("select count(*) from tidings.unhandled where state <> 'DEAD'") == 0);
                    harbour.entriesAfterAll(database);
                });
    }

    @EnableResilientMethods
    @EnableAspectJAutoProxy
    @EnableCaching
    static class Aspects {
        @Bean
        static RetryAspect retryAspect() {
            SpelResolver literal = (method, arguments, text) -> text;
            var twice = RetryConfig.custom()
                    .maxAttempts(2)
                    .waitDuration(Duration.ZERO)
                    .build();
            var registry = RetryRegistry.of(twice);
            registry.retry("once", RetryConfig.custom().maxAttempts(1).build());
            var fallbacks = new FallbackExecutor(literal, new FallbackDecorators(List.of()));
            return new RetryAspect(new RetryConfigurationProperties(), registry, List.of(), fallbacks, literal, null);
        }

        /** Lets a handler choose an advice of its own. */
        @Bean
        @SuppressWarnings("NullAway") // a void method returns null
        static Advisor ownAdvice() {
            var pointcut = new NameMatchMethodPointcut().addMethodName("on");
            pointcut.setClassFilter(WithAdvice.class::isAssignableFrom);
            var advisor = new DefaultPointcutAdvisor(pointcut, (MethodInterceptor) call -> {
                ((WithAdvice) requireNonNull(call.getThis())).around(call);
                return null;
            });
            advisor.setOrder(0);
            return advisor;
        }

        @Bean
        static CacheManager caches() {
            return new ConcurrentMapCacheManager();
        }
    }

    static class Berths {
        private final Set<String> failed = ConcurrentHashMap.newKeySet();
        private final JdbcClient jdbc;
        private final Publisher publisher;
        private final boolean isUndeclared;

        Berths(JdbcClient jdbc, Publisher publisher, @Value("${undeclared:false}") boolean isUndeclared) {
            this.jdbc = jdbc;
            this.publisher = publisher;
            this.isUndeclared = isUndeclared;
        }

        @Retryable(delay = 0)
        public void assignWithRetry(ShipSighted ship) {
            assign(ship);
        }

        public void assign(ShipSighted ship) {
            jdbc.sql("insert into berth values (?)").param(ship.name()).update();
            publisher.publish(isUndeclared ? new ProgramRunner.Undeclared() : new LogWritten(ship.name()));
            if (failed.add(ship.name())) throw new IllegalStateException("the first call fails");
        }
    }

    static class Handler {
        @Autowired
        private @Nullable ApplicationContext context;

        <T> T bean(Class<T> type) {
            return requireNonNull(context).getBean(type);
        }

        @Subscribe(queue = QUEUE)
        public void on(ShipSighted ship) {
            bean(Berths.class).assign(ship);
        }
    }

    static class BySpring extends Handler {
        @Override
        @Retryable(delay = 0)
        public void on(ShipSighted ship) {
            super.on(ship);
        }
    }

    static class ByResilience4j extends Handler {
        @Override
        @Retry(name = "twice")
        public void on(ShipSighted ship) {
            super.on(ship);
        }
    }

    static class WithTransactional extends Handler {
        @Override
        @Retryable(delay = 0)
        @Transactional
        public void on(ShipSighted ship) {
            super.on(ship);
        }
    }

    static class WithFallback extends Handler {
        @Override
        @Retry(name = "once", fallbackMethod = "ignore")
        public void on(ShipSighted ship) {
            super.on(ship);
        }

        public void ignore(Exception failure) {}
    }

    static class Lenient extends Handler {
        @Override
        @Transactional(noRollbackFor = {IllegalStateException.class, TidingsException.class})
        public void on(ShipSighted ship) {
            super.on(ship);
        }
    }

    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class InScope extends BySpring {}

    static class ByCalledBean extends Handler {
        @Override
        public void on(ShipSighted ship) {
            bean(Berths.class).assignWithRetry(ship);
        }
    }

    abstract static class WithAdvice extends Handler {
        abstract void around(MethodInvocation call) throws Throwable;
    }

    static class Skipped extends WithAdvice {
        @Override
        void around(MethodInvocation call) {}
    }

    static class ByInterceptor extends WithAdvice {
        @Override
        void around(MethodInvocation call) throws Throwable {
            if (catchThrowable(call::proceed) != null) call.proceed();
        }
    }

    static class FailingAfterwards extends WithAdvice {
        private final Set<Object> failed = ConcurrentHashMap.newKeySet();

        @Override
        @Retryable(delay = 0)
        public void on(ShipSighted ship) {
            super.on(ship);
        }

        @Override
        void around(MethodInvocation call) throws Throwable {
            call.proceed();
            if (failed.add(requireNonNull(call.getArguments()[0]))) throw new IllegalStateException("the aspect fails");
        }
    }

    static class InOwnTransactions extends FailingAfterwards {
        @Override
        void around(MethodInvocation call) {
            var inner = new TransactionTemplate(bean(PlatformTransactionManager.class));
            inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            inner.executeWithoutResult(status -> {
                if (catchThrowable(call::proceed) instanceof RuntimeException e) throw e;
            });
        }
    }

    static class Audited extends WithAdvice {
        @Override
        @Retry(name = "twice")
        public void on(ShipSighted ship) {
            super.on(ship);
        }

        @Override
        void around(MethodInvocation call) throws Throwable {
            var entry = new Ledger(UUID.randomUUID().toString(), () -> {});
            Ledger.entities(bean(EntityManagerFactory.class)).persist(entry);
            call.proceed();
            entry.balance = 1;
        }
    }

    static class Nested extends BySpring {
        @Override
        @Transactional(propagation = Propagation.NESTED)
        public void on(ShipSighted ship) {
            super.on(ship);
        }
    }

    static class TimeLimited extends BySpring {
        @Override
        @TimeLimiter(name = "any")
        public void on(ShipSighted ship) {
            super.on(ship);
        }
    }

    static class OnOtherThreads extends BySpring {
        @Override
        @Bulkhead(name = "any", type = Bulkhead.Type.THREADPOOL)
        public void on(ShipSighted ship) {
            super.on(ship);
        }
    }

    static class Cached {
        @Subscribe(queue = QUEUE)
        @Cacheable("ships")
        public void on(ShipSighted ship) {}
    }

    static class AfterEntities extends Handler {
        @Override
        public void on(ShipSighted ship) {
            Ledger.entities(bean(EntityManagerFactory.class))
                    .persist(new Ledger(UUID.randomUUID().toString(), () -> {}));
            bean(Berths.class).assignWithRetry(ship);
        }
    }

    static class AlsoListener {
        @Subscribe(queue = QUEUE)
        @RabbitListener(queues = "old")
        public void on(ShipSighted ship) {}
    }
}
