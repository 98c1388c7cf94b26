package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Program;
import dev.tidings.spring.ProgramRunner;
import dev.tidings.spring.ProgramRunner.Style;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.SubscriptionCustomizer;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.PlatformTransactionManager;

/** Generated programs, each in a request, a handler, a batch and a method that an aspect repeats. {@code -Dtidings.cases=100} runs a hundred times as many. */
@Tag("faults")
class CommitPropertyTest {

    private static final int PROGRAMS = 60;
    private static final int ROUNDS = Integer.getInteger("tidings.cases", 1);
    private static final int POOL = 20;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final List<String> faults = new ArrayList<>();
    private volatile @Nullable ProgramRunner runner;
    private volatile CountDownLatch allSent = new CountDownLatch(0);

    @EventType("program.alone")
    record Alone(int seed) {}

    @EventType("program.together")
    record Together(int seed) {}

    @EventType("program.repeated")
    record Repeated(int seed) {}

    @EnableResilientMethods(proxyTargetClass = true)
    static class Aspects {}

    static class Methods {
        private final Set<Integer> failed = ConcurrentHashMap.newKeySet();
        private final CommitPropertyTest test;

        Methods(CommitPropertyTest test) {
            this.test = test;
        }

        @Subscribe(queue = "repeated.queue", concurrency = 2)
        @Retryable(maxRetries = 1, delay = 0)
        public void on(Repeated repeated, Transaction tx) throws InterruptedException {
            test.handle(repeated.seed(), tx);
            if (failed.add(repeated.seed())) throw new ProgramRunner.PlannedException();
        }

        @EventListener
        public void run(Runnable work) {
            work.run();
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_messages_that_take_effect_are_those_whose_rows_commit(Style style) throws Exception {
        database.run(Ledger.TABLE);
        var once = Backoff.fixed(Duration.ofMillis(1)).attempts(1);
        var alone = Subscription.of("alone.queue")
                .retry(once)
                .concurrency(2)
                .on(Alone.class, (message, tx) -> handle(message.data().seed(), tx));
        var together = Subscription.of("together.queue")
                .retry(once)
                .concurrency(1)
                .batched(5)
                .on(Together.class, (message, tx) -> handle(message.data().seed(), tx));
        if (style == Style.JDBC || style == Style.JOIN) inPlainJava(style, alone, together);
        else inSpring(style, alone, together);
    }

    private void inPlainJava(Style style, Subscription alone, Subscription together) {
        try (var pool = database.pool(POOL);
                var tidings = Tidings.builder()
                        .source("urn:tidings:app:harbour")
                        .broker(harbour.broker().connect())
                        .format(CloudEventsJson.format())
                        .store(PostgresStore.of(pool).migrate())
                        .types(LogWritten.class)
                        .subscribe(alone)
                        .subscribe(together)
                        .build()) {
            tidings.start();
            check(new ProgramRunner(style, tidings, pool, null));
        }
    }

    private void inSpring(Style style, Subscription alone, Subscription together) {
        var multicaster = new SimpleApplicationEventMulticaster();
        multicaster.setErrorHandler(failure -> {});
        var application = database.under(harbour.applicationWithoutHealing(), POOL)
                .withBean("applicationEventMulticaster", SimpleApplicationEventMulticaster.class, () -> multicaster)
                .withUserConfiguration(Aspects.class)
                .withBean(Methods.class, () -> new Methods(this))
                .withBean(SubscriptionCustomizer.class, () -> each -> each.retry(Backoff.none()))
                .withPropertyValues("spring.datasource.connection-fetch="
                        + (style == Style.JPA_WITHOUT_LAZY_POOL ? "eager" : "lazy"))
                .withBean("alone", Subscription.class, () -> alone)
                .withBean("together", Subscription.class, () -> together);
        (style.hasEntities() ? Ledger.withJpa(application) : application).run(context -> {
            var entities = style.hasEntities() ? Ledger.entities(context.getBean(EntityManagerFactory.class)) : null;
            var spring = new ProgramRunner.Spring(
                    context.getBean(PlatformTransactionManager.class),
                    context.getBean(Transaction.class),
                    context,
                    entities);
            check(new ProgramRunner(style, context.getBean(Tidings.class), context.getBean(DataSource.class), spring));
        });
    }

    private void handle(int seed, Transaction tx) throws InterruptedException {
        allSent.await();
        requireNonNull(runner).inHandler(seed, tx);
    }

    private void check(ProgramRunner programs) {
        runner = programs;
        for (int round = 0; round < ROUNDS; round++) {
            var seeds = IntStream.range(round * PROGRAMS, (round + 1) * PROGRAMS)
                    .boxed()
                    .toList();
            verify("request", seeds, () -> {
                var failures = new HashMap<Integer, String>();
                for (int seed : seeds)
                    if (catchThrowable(() -> programs.inRequest(seed)) instanceof Exception e)
                        failures.put(seed, e.toString());
                return failures;
            });
            verify(
                    "handler",
                    seeds,
                    () -> send("alone.queue", seeds.stream().map(Alone::new).toList()));
            verify(
                    "batch",
                    seeds,
                    () -> send(
                            "together.queue", seeds.stream().map(Together::new).toList()));
            assertThat(database.count(
                            "select count(*) - count(distinct xmin::text) from ledger where id not like '%-%'"))
                    .as("programs that shared a transaction")
                    .isPositive();
            if (programs.spring() != null)
                verify(
                        "repeated method",
                        seeds,
                        () -> send(
                                "repeated.queue",
                                seeds.stream().map(Repeated::new).toList()));
            assertThat(faults).isEmpty();
        }
    }

    /** Returns the failures by seed. */
    private Map<Integer, String> send(String queue, List<? extends Record> messages) {
        allSent = new CountDownLatch(1);
        requireNonNull(runner).tidings().publisher().publishAll(messages);
        allSent.countDown();
        harbour.awaitEmpty(queue);
        return database
                .texts(
                        "select (convert_from(body, 'utf8')::json #>> '{data,seed}') || ' ' || detail from tidings.unhandled")
                .stream()
                .collect(Collectors.toMap(line -> Integer.valueOf(line.split(" ", 2)[0]), line -> line));
    }

    private void verify(String place, List<Integer> seeds, Supplier<Map<Integer, String>> run) {
        database.run("delete from ledger; delete from tidings.event; delete from tidings.unhandled");
        harbour.logs().clear();
        var failures = run.get();
        var effects = new ArrayList<>(harbour.entriesAfterAll(database));
        effects.addAll(database.texts("select stream_id from tidings.event"));
        var rows = database.texts("select id from ledger where balance = 1");
        var committed = database.texts("select id from ledger");
        var doubled = database.texts("select id from ledger where balance < 0");
        for (int seed : seeds) {
            var program = Program.of(seed);
            var failure = failures.get(seed);
            var name = "seed " + seed + " in a " + place + ", " + program;
            if (!of(seed, effects).equals(of(seed, rows)))
                faults.add(name + ": messages " + of(seed, effects) + ", rows " + of(seed, rows));
            if (doubled.contains(String.valueOf(seed))) faults.add(name + ": took effect twice");
            if (committed.contains(String.valueOf(seed)) == (failure != null))
                faults.add(name + ": wrong outcome " + failure);
            if (failure != null
                    && !Program.has(program, Program.Action.THROW)
                    && !(Program.has(program, Program.Action.SWALLOWED_PUBLISH)
                            && failure.contains("A publish has failed"))
                    && !failure.contains("cannot undo changed entities")) faults.add(name + ": " + failure);
        }
    }

    private static Set<String> of(int seed, List<String> ids) {
        return ids.stream().filter(id -> id.startsWith(seed + "-")).collect(Collectors.toSet());
    }
}
