package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.Show.BookSeat;
import dev.tidings.e2e.Show.Booked;
import dev.tidings.e2e.Show.Wanted;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.monitoring.QueueSample.Age;
import dev.tidings.spi.monitoring.QueueSample.Certainty;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spi.store.Backlog.Place;
import dev.tidings.testkit.rabbit.RabbitCluster;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares reported ages with true ones for three to five minutes, on three RabbitMQ nodes. Use
 * {@code -Dtidings.ages.samples=60} for ten minutes. It writes the table {@code development/e2e/target/ages.md}. It mostly waits,
 * so its name sorts it before tests that can run beside it.
 */
@Tag("rabbitmq")
@Tag("release-large")
class TrueAgesTest {

    private static final int SAMPLES = Integer.getInteger("tidings.ages.samples", 30); // one every ten seconds
    private static final boolean TAKES_ALL_SAMPLES = Integer.getInteger("tidings.ages.samples") != null;
    private static final int FEW = 100;
    private static final int MANY = 10_000;

    @TempDir
    Path directory;

    private final List<AutoCloseable> parts = new ArrayList<>();
    private final List<Comparison> comparisons = new CopyOnWriteArrayList<>();
    private EmbeddedDatabase database;

    @EventType("few.rung")
    record FewRung(@Subject String bell, int number) {}

    @EventType("many.rung")
    record ManyRung(@Subject String bell, int number) {}

    @EventType("line.rung")
    record LineRung(@Subject String bell, int number) {}

    @EventType("broken.rung")
    record BrokenRung(@Subject String bell, int number) {}

    /** Compares the ages that an application reports for one place with the time since its first message. */
    private static final class Comparison implements TidingsListener {

        private final String what;
        private final Function<Sample, @Nullable Age> reported;
        private final Set<Certainty> certainties = EnumSet.noneOf(Certainty.class);
        private final AtomicInteger samples = new AtomicInteger();
        private final AtomicInteger falseZeros = new AtomicInteger();
        private volatile @Nullable Instant since;
        private final AtomicInteger known = new AtomicInteger();
        private volatile double worst;

        private Comparison(String what, Function<Sample, @Nullable Age> reported) {
            this.what = what;
            this.reported = reported;
        }

        static Comparison ofQueue(String what, String queue) {
            return new Comparison(
                    what,
                    sample -> sample.queues().stream()
                            .filter(each -> each.queue().equals(queue))
                            .map(each -> each.oldest())
                            .findAny()
                            .orElse(null));
        }

        static Comparison ofStore(String what, Place place) {
            return new Comparison(what, sample -> {
                var backlogs = sample.backlogs();
                if (backlogs == null) return Age.UNKNOWN;
                return backlogs.stream()
                        .filter(each -> each.place() == place)
                        .map(each -> new Age(each.oldest(), Certainty.EXACT))
                        .findAny()
                        .orElse(Age.NONE);
            });
        }

        void begins() {
            since = Instant.now();
        }

        @Override
        public void sampled(Sample sample) {
            var began = since;
            var age = reported.apply(sample);
            if (began == null || age == null) return;
            var truth = Duration.between(began, Instant.now());
            if (truth.compareTo(Duration.ofSeconds(15)) < 0) return; // the messages are still being published
            samples.incrementAndGet();
            certainties.add(age.certainty());
            if (age.age() == null) return;
            known.incrementAndGet();
            if (age.age().isZero()) falseZeros.incrementAndGet();
            worst = Math.max(worst, Math.abs(age.age().minus(truth).toMillis()) / 1e3);
        }

        String row() {
            return String.format(
                    Locale.ROOT,
                    "| %s | %s | %d | %.1f |",
                    what,
                    certainties.toString().toLowerCase(Locale.ROOT),
                    samples.get(),
                    worst);
        }
    }

    @BeforeEach
    void startDatabase() {
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        parts.add(database);
    }

    @AfterEach
    void close() throws Exception {
        for (var part : parts.reversed()) part.close();
    }

    private Tidings start(String name, URI broker, UnaryOperator<Tidings.Builder> settings) throws SQLException {
        var config = new HikariConfig();
        config.setJdbcUrl(database.jdbcUrl());
        config.setUsername(database.user());
        config.setPassword(database.password());
        var pool = new HikariDataSource(config);
        parts.add(pool);
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(Migrations.script(name));
        }
        var tidings = settings.apply(Tidings.builder()
                        .source("urn:test:" + name)
                        .broker(RabbitBroker.builder(broker).build())
                        .format(CloudEventsJson.format())
                        .store(PostgresStore.of(pool, name)))
                .build();
        parts.add(tidings);
        tidings.start();
        return tidings;
    }

    private Comparison compare(Comparison comparison) {
        comparisons.add(comparison);
        return comparison;
    }

    private interface Ring {
        Record number(int number);
    }

    private static void publish(Tidings publisher, Comparison comparison, int count, Ring ring) {
        comparison.begins();
        for (int i = 0; i < count; i++) publisher.publisher().publish(ring.number(i));
    }

    @Test
    void reported_ages_stay_true() throws Exception {
        var cluster = RabbitCluster.start(3);
        parts.add(cluster);
        var other = RabbitNode.start();
        parts.add(other);
        var broker = cluster.nodes().getFirst().uri();
        var few = compare(Comparison.ofQueue("queue of a stopped consumer, 100 messages", "few.queue"));
        var many = compare(Comparison.ofQueue("queue of a stopped consumer, 10,000 messages", "many.queue"));
        var line = compare(Comparison.ofQueue("ordered queue whose leader restarts twice", "line.queue"));
        var outbox = compare(Comparison.ofStore("outbox while the broker is down", Place.OUTBOX));
        var retrying = compare(Comparison.ofStore("message that waits for a retry", Place.RETRIES));
        var blocked = compare(Comparison.ofStore("message behind it, of the same subject", Place.BLOCKED));
        var saga = compare(Comparison.ofStore("saga without an answer", Place.ACTIVE_SAGAS));

        var looks = new AtomicInteger();
        var stopped = start(
                "stopped",
                broker,
                application -> application
                        .listener(few)
                        .listener(many)
                        .listener(line)
                        .listener(new TidingsListener() {
                            @Override
                            public void sampled(Sample sample) {
                                looks.incrementAndGet();
                            }
                        })
                        .subscribe(Subscription.of("few.queue").on(FewRung.class, (message, tx) -> {}))
                        .subscribe(Subscription.of("many.queue").on(ManyRung.class, (message, tx) -> {}))
                        .subscribe(Subscription.of("line.queue").ordered().on(LineRung.class, (message, tx) -> {}))
                        .subscribe(
                                Subscription.of("seats.queue").answer(BookSeat.class, (message, tx) -> new Booked())));
        var troubled = start(
                "troubled",
                broker,
                application -> application
                        .listener(retrying)
                        .listener(blocked)
                        .listener(saga)
                        .subscribe(Subscription.of("broken.queue")
                                .ordered()
                                .retry(Backoff.fixed(Duration.ofHours(1)))
                                .on(BrokenRung.class, (message, tx) -> {
                                    throw new IllegalStateException("the bell is broken");
                                }))
                        .saga(Show.begun()
                                .step(
                                        "seat",
                                        BookSeat.class,
                                        state -> new BookSeat(state.show()),
                                        step -> step.readOnly().timeout(Duration.ofHours(1)))));
        var publisher = start(
                "publishing",
                broker,
                application -> application.types(
                        FewRung.class, ManyRung.class, LineRung.class, BrokenRung.class, Wanted.class));
        var cutOff = start(
                "cut_off",
                other.uri(),
                application -> application.listener(outbox).types(FewRung.class));
        stopped.stopConsuming();
        int before = looks.get();
        await().until(() -> looks.get() > before + 1);

        other.stop();
        outbox.begins();
        cutOff.inTransaction(tx -> tx.publish(new FewRung("north", 1)));
        saga.begins();
        publisher.publisher().publish(new Wanted("Hamlet"));
        retrying.begins();
        blocked.begins();
        for (int i = 0; i < 2; i++) publisher.publisher().publish(new BrokenRung("north", i));
        publish(publisher, few, FEW, number -> new FewRung("north", number));
        publish(publisher, line, FEW, number -> new LineRung("north", number));
        publish(publisher, many, MANY, number -> new ManyRung("north", number));
        for (int restart = 1; restart <= 2; restart++) {
            int due = restart * SAMPLES / 6;
            await().atMost(30, TimeUnit.MINUTES).until(() -> line.samples.get() >= due);
            cluster.leader("line.queue").restart();
        }
        int knownBefore = line.known.get();
        await().atMost(30, TimeUnit.MINUTES)
                .until(() -> line.samples.get() >= SAMPLES || (line.known.get() >= knownBefore + 3 && isProven()));

        Files.writeString(
                Path.of("target", "ages.md"),
                "| Case | Certainty | Samples | Largest error, s |\n|---|---|---|---|\n"
                        + String.join(
                                "\n", comparisons.stream().map(Comparison::row).toList()) + "\n");
        assertThat(comparisons).allSatisfy(each -> {
            // An estimate starts at the last sample that saw the queue empty, at most ten seconds earlier.
            assertThat(each.worst).as("error in seconds of %s", each.what).isLessThan(20);
            assertThat(each.known).as("known ages of %s", each.what).hasValueGreaterThan(SAMPLES / 2);
            assertThat(each.falseZeros).as("ages of 0 of %s", each.what).hasValue(0);
        });
        troubled.close();
        stopped.close();
        assertUntouched(broker, "few.queue", FEW);
        assertUntouched(broker, "line.queue", FEW);
        assertUntouched(broker, "many.queue", MANY);
    }

    /** Returns whether each case has as many known ages as the test asks for. */
    private boolean isProven() {
        return !TAKES_ALL_SAMPLES && comparisons.stream().allMatch(each -> each.known.get() > SAMPLES / 2);
    }

    /** Checks that measuring has consumed no message: none was delivered before, and all are in order. */
    private static void assertUntouched(URI broker, String queue, int count) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(broker);
        var numbers = new CopyOnWriteArrayList<Integer>();
        var delivered = new AtomicInteger();
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            channel.basicConsume(
                    queue,
                    true,
                    (tag, delivery) -> {
                        var headers = delivery.getProperties().getHeaders();
                        boolean isCounted = headers != null && headers.containsKey("x-delivery-count");
                        if (delivery.getEnvelope().isRedeliver() || isCounted) delivered.incrementAndGet();
                        numbers.add(JsonMapper.shared()
                                .readTree(delivery.getBody())
                                .path("data")
                                .path("number")
                                .asInt());
                    },
                    tag -> {});
            await().until(() -> numbers.size() == count);
        }
        assertThat(numbers)
                .as(queue)
                .isEqualTo(IntStream.range(0, count).boxed().toList());
        assertThat(delivered)
                .as("messages of %s that were delivered before", queue)
                .hasValue(0);
    }
}
