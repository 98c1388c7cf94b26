package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.take;
import static dev.tidings.e2e.Pricing.PATIENT;
import static dev.tidings.e2e.Pricing.meanwhile;
import static dev.tidings.e2e.Pricing.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerStatus;
import dev.tidings.NoReplyException;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.BroadcastTest.PriceChanged;
import dev.tidings.e2e.Pricing.AskQuote;
import dev.tidings.e2e.Pricing.Quote;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broadcasts and requests on RabbitMQ and PostgreSQL, while instances are killed and the broker restarts. */
@Tag("rabbitmq")
@SuppressWarnings("NullAway.Init") // JUnit and @BeforeAll set the fields
@Tag("release-large")
class TemporaryQueuesUnderFaultsTest {

    private static RabbitNode rabbit;
    private static PooledDatabase database;

    @TempDir
    Path directory;

    private final List<Tidings> started = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final BlockingQueue<String> begun = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> changed = new LinkedBlockingQueue<>();
    private final CountDownLatch slowMayEnd = new CountDownLatch(1);
    private final AtomicInteger gaps = new AtomicInteger();

    @BeforeAll
    static void startServers(@TempDir Path data) throws SQLException {
        rabbit = RabbitNode.start();
        database = new PooledDatabase(data);
        PostgresStore.of(database.pool()).migrate();
    }

    @AfterAll
    static void stopServers() {
        database.close();
        rabbit.close();
    }

    @AfterEach
    void stopInstances() throws SQLException {
        slowMayEnd.countDown();
        processes.forEach(Process::destroyForcibly);
        started.forEach(Tidings::close);
        database.run("truncate mail");
    }

    private Tidings start(Tidings.Builder builder) {
        var tidings = builder.build();
        started.add(tidings);
        tidings.start();
        return tidings;
    }

    private Subscription cache() {
        return Subscription.of("prices.cache")
                .broadcast(gaps::incrementAndGet)
                .on(
                        PriceChanged.class,
                        (message, tx) -> changed.add(message.data().article()));
    }

    /** Starts an instance that answers, and has a cache. */
    private Tidings owner() {
        var tidings = start(PricingInstance.builder(rabbit.uri())
                .store(PostgresStore.of(database.pool()))
                .subscribe(cache())
                .subscribe(Subscription.of(Pricing.QUEUE).answer(AskQuote.class, (message, tx) -> {
                    var article = message.data().article();
                    begun.add(article);
                    if (article.equals("slow")) slowMayEnd.await();
                    PricingInstance.note(tx, article);
                    return new Quote(article, 250);
                })));
        await().until(() -> gaps.get() == 1);
        return tidings;
    }

    private Process process(String role) throws IOException {
        var process = PricingInstance.start(role, rabbit.uri(), database.jdbcUrl(), directory);
        processes.add(process);
        awaitFile("subscribed");
        return process;
    }

    private void awaitFile(String name) {
        await().until(() -> Files.exists(directory.resolve(name)));
    }

    /** Returns the queues without the random part of their names. */
    private static List<String> queues() {
        return rabbit.ctl("list_queues", "name")
                .lines()
                .map(name -> name.replaceFirst("\\.tmp-.*", ".tmp"))
                .toList();
    }

    private static void awaitEffects(String... articles) throws SQLException {
        await().untilAsserted(() -> assertThat(database.mails()).containsExactly(articles));
        await().until(() -> database.count("select count(*) from tidings.outbox") == 0);
        await().until(() -> database.count("select count(*) from tidings.unhandled") == 0);
        assertThat(database.mails()).containsExactly(articles);
    }

    @Test
    void a_killed_instance_leaves_no_queue_and_no_reply_behind() throws Exception {
        var survivor = owner();
        var caller = process("caller");
        assertThat(take(begun)).isEqualTo("slow");
        survivor.inTransaction(tx -> tx.publish(new PriceChanged("tea")));
        assertThat(take(changed)).isEqualTo("tea");
        awaitFile("tea");

        caller.destroyForcibly().waitFor();

        await().untilAsserted(() -> assertThat(queues())
                .containsExactlyInAnyOrder("prices.cache.tmp", Pricing.QUEUE, Pricing.QUEUE + ".dlq"));
        slowMayEnd.countDown();
        survivor.inTransaction(tx -> tx.publish(new PriceChanged("milk")));
        assertThat(take(changed)).isEqualTo("milk");
        assertThat(gaps).hasValue(1);
        awaitEffects("slow");
        assertThat(database.count("select count(*) from tidings.inbox_consumer where consumer like 'prices%'"))
                .as("queues of broadcasts that the doctor would look for")
                .isZero();
    }

    @Test
    @Tag("sample")
    void a_request_outlives_the_instance_that_began_to_answer_it() throws Exception {
        var first = process("owner");
        var requester = start(PricingInstance.builder(rabbit.uri())).requester();
        var quote = meanwhile(() -> requester.request(new AskQuote("tea"), PATIENT));
        awaitFile("begun");

        first.destroyForcibly().waitFor();
        owner();

        assertThat(resultOf(quote)).isEqualTo(new Quote("tea", 250));
        awaitEffects("tea");
    }

    @Test
    void a_restart_of_the_broker_is_a_gap_and_ends_waiting_requests() throws Exception {
        var owner = owner();
        var caller = start(PricingInstance.builder(rabbit.uri()));
        var quote = meanwhile(() -> caller.requester().request(new AskQuote("slow"), PATIENT));
        take(begun);

        rabbit.stop();

        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> resultOf(quote))
                .withMessageContaining("the connection to the broker was lost");
        slowMayEnd.countDown();
        int earlierGaps = gaps.get();
        rabbit.restart();
        await().until(() -> gaps.get() > earlierGaps && caller.status() instanceof BrokerStatus.Connected);
        owner.inTransaction(tx -> tx.publish(new PriceChanged("milk")));
        assertThat(take(changed)).isEqualTo("milk");
        assertThat(caller.requester().request(new AskQuote("tea"), PATIENT)).isEqualTo(new Quote("tea", 250));
        awaitEffects("slow", "tea");
        assertThat(queues())
                .containsExactlyInAnyOrder(
                        "prices.cache.tmp", "tidings.replies.tmp", Pricing.QUEUE, Pricing.QUEUE + ".dlq");
    }

    @Test
    void a_missing_permission_is_a_condition_and_leaves_no_queue() {
        rabbit.ctl("add_user", "cache", "secret");
        rabbit.ctl("set_permissions", "cache", ".*", ".*", "^price\\.events$");
        var tidings = start(PricingInstance.builder(URI.create("amqp://cache:secret@127.0.0.1:" + rabbit.port()))
                .subscribe(cache()));
        await().untilAsserted(() -> assertThat(tidings.conditions())
                .singleElement()
                .asString()
                .contains("Give the user configure, write and read permission on the queues prices.cache.tmp-*"));
        assertThat(gaps).hasValue(0);

        rabbit.ctl("set_permissions", "cache", ".*", ".*", "^price\\.events$|^prices\\.cache\\.tmp-");

        await().until(() -> gaps.get() == 1);
        assertThat(queues()).containsOnlyOnce("prices.cache.tmp");
    }
}
