package dev.tidings.e2e.change;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** A service whose versions a test deploys, with a publisher. Its events are numbered, and belong to five accounts. */
final class Bank implements AfterEachCallback {
    final String name = "bank_" + UUID.randomUUID().toString().substring(0, 8);
    final HikariDataSource pool = newPool();
    final PostgresStore store = PostgresStore.of(pool, name).migrate();

    /** Runs in each handler, with the number of the event. */
    volatile MessageHandler<Integer> beforeBooking = (number, tx) -> {};

    private final Transport transport;
    private final JdbcTemplate sql = new JdbcTemplate(pool);
    private final List<Tidings> instances = new ArrayList<>();
    private final List<Runnable> repetitions = new ArrayList<>();
    private final Tidings publisher;

    /** The even events. */
    public record Paid(String account, int number) {}

    /** The odd events. */
    public record Refunded(String account, int number) {}

    Bank(Transport transport) {
        this.transport = transport;
        sql.execute("create table " + name + ".booking (id serial, number int)");
        publisher = started(builder().source("urn:test:till"));
    }

    private static HikariDataSource newPool() {
        var config = SharedDatabase.poolOf(30);
        config.setMinimumIdle(1);
        return new HikariDataSource(config);
    }

    String queue(String suffix) {
        return name + "." + suffix;
    }

    Subscription on(String suffix, Class<?>... types) {
        return booking(Subscription.of(queue(suffix)), types);
    }

    Subscription booking(Subscription queue, Class<?>... types) {
        var subscription = queue.concurrency(4);
        for (var type : types) subscription = subscription.on(type, this::book);
        return subscription;
    }

    void book(Message<?> message, Transaction tx) throws Exception {
        int number = message.data() instanceof Paid paid ? paid.number() : ((Refunded) message.data()).number();
        beforeBooking.on(message.withData(number), tx);
        try (var insert = tx.connection().createStatement()) {
            insert.execute("insert into " + name + ".booking (number) values (" + number + ")");
        }
    }

    Tidings start(Subscription... subscriptions) {
        return start(builder(), subscriptions);
    }

    Tidings start(Tidings.Builder builder, Subscription... subscriptions) {
        for (var each : subscriptions) builder.subscribe(each);
        return started(builder.source("urn:test:bank").store(PostgresStore.of(pool, name)));
    }

    Tidings.Builder withoutEvents() {
        return Tidings.builder()
                .startTimeout(Patience.OF_CONTRACTS)
                .broker(transport.connect(pool, name))
                .format(CloudEventsJson.format());
    }

    Tidings.Builder builder() {
        return withoutEvents()
                .event(EventClass.of(Paid.class, "bank.paid").exchange(name).subject(Paid::account))
                .event(EventClass.of(Refunded.class, "bank.refunded")
                        .exchange(name)
                        .subject(Refunded::account));
    }

    private Tidings started(Tidings.Builder builder) {
        var tidings = builder.build();
        instances.add(tidings);
        tidings.start();
        return tidings;
    }

    /** Returns when the broker has the next events. */
    void publish(int count) {
        for (int i = 0; i < count; i++) {
            int number = repetitions.size();
            var account = "account-" + number % 5;
            Record event = number % 2 == 0 ? new Paid(account, number) : new Refunded(account, number);
            var sent = publisher.publisher().publish(event);
            repetitions.add(() -> publisher
                    .publisher()
                    .publish(event, PublishOptions.none().id(sent.id()).time(sent.time())));
        }
    }

    /** Sends a copy of each event so far, as a relay does after a lost confirm. */
    void publishCopies() {
        repetitions.forEach(Runnable::run);
    }

    /** Returns the numbers of the events in the order of their effects. */
    List<Integer> bookings() {
        return sql.query("select number from " + name + ".booking order by id", (row, index) -> row.getInt(1));
    }

    /** @param from a table of the store, with a condition */
    int count(String from) {
        return requireNonNull(sql.queryForObject("select count(*) from " + name + "." + from, Integer.class));
    }

    /** Counts in the store of another service of this test. */
    int countIn(String service, String from) {
        return requireNonNull(
                sql.queryForObject("select count(*) from " + name + "_" + service + "." + from, Integer.class));
    }

    void execute(String statement) {
        sql.execute(statement.replace("{schema}", name));
    }

    void awaitEachOnce() {
        await().untilAsserted(() -> assertThat(bookings())
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, repetitions.size()).boxed().toList()));
    }

    /** @param lines 5 for the order of each account, and 10 for that of each of its types */
    void awaitEachOnceInOrder(int lines) {
        awaitEachOnce();
        assertThat(bookings().stream()
                        .collect(Collectors.groupingBy(number -> number % lines))
                        .values())
                .allSatisfy(line -> assertThat(line).isSorted());
    }

    /** Waits until all running instances read their own queues. */
    void awaitMoved() {
        await().until(() -> count("service_declaration where held <> '{}'") == 0);
    }

    /** Waits for a trouble, and returns its reason. */
    static String awaitTrouble(Tidings instance, String code) {
        return await().until(
                        () -> instance.troubles().stream()
                                .filter(each -> each.code().equals(code))
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow()
                .reason();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        instances.reversed().forEach(Tidings::close);
        pool.close();
    }
}
