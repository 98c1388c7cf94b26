package dev.tidings.e2e.bridge;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.ShortForm;
import dev.tidings.Sink;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.Trouble;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.change.SharedDatabase;
import dev.tidings.e2e.change.Transport;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.Patience;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;

/** A service whose versions a test starts. Its events are numbered, and the remainder of the number is their ship. */
final class Harbour implements AfterEachCallback {

    static final Backoff TWO_QUICK_ATTEMPTS =
            Backoff.fixed(Duration.ofMillis(20)).attempts(2);
    private static final String EXCHANGE = "${harbour}";

    final String name = "harbour_" + UUID.randomUUID().toString().substring(0, 8);
    final String queue = name + ".queue";
    final HikariDataSource pool = new HikariDataSource(SharedDatabase.poolOf(10));
    private final JdbcTemplate sql = new JdbcTemplate(pool);
    private final Transport transport;
    private final List<Tidings> instances = new ArrayList<>();

    @EventType(value = "ship.loaded", exchange = EXCHANGE)
    record Loaded(@Subject String ship, int number) {}

    @BinaryMode
    @EventType(value = "ship.weighed", exchange = EXCHANGE)
    record Weighed(@Subject String ship, BigDecimal tons) {}

    @ShortForm
    @EventType(value = "ship.left", exchange = EXCHANGE)
    record Left(String ship) {}

    Harbour(Transport transport) {
        this.transport = transport;
        PostgresStore.of(pool, name).migrate();
        sql.execute("create table " + name + ".effect (id serial, number int)");
    }

    Tidings.Builder builder() {
        return Tidings.builder()
                .source("urn:test:harbour")
                .startTimeout(Patience.OF_CONTRACTS)
                .drainTimeout(Duration.ofMillis(200))
                .broker(transport.connect(pool, name))
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, name))
                .placeholders(text -> text.replace(EXCHANGE, name))
                .types(Loaded.class, Weighed.class, Left.class);
    }

    Tidings build(Tidings.Builder builder) {
        instances.add(builder.build());
        return instances.getLast();
    }

    Tidings start(Tidings.Builder builder) {
        var tidings = build(builder);
        tidings.start();
        return tidings;
    }

    Tidings start(Subscription... subscriptions) {
        var builder = builder();
        for (var each : subscriptions) builder.subscribe(each);
        return start(builder);
    }

    Subscription forwarder(Sink sink) {
        return Subscription.of(queue).forward(name, "#", sink).retry(TWO_QUICK_ATTEMPTS);
    }

    /** Returns an ordered subscription with an effect for each event. */
    Subscription noting(String queueName) {
        return Subscription.of(queueName).ordered().on(Loaded.class, this::note);
    }

    void note(Message<Loaded> message, Transaction tx) throws SQLException {
        try (var insert = tx.connection().createStatement()) {
            insert.execute("insert into " + name + ".effect (number) values ("
                    + message.data().number() + ")");
        }
    }

    static List<Message<Loaded>> publish(Tidings tidings, int from, int to, int ships) {
        var events = IntStream.range(from, to)
                .mapToObj(number -> new Loaded("ship-" + number % ships, number))
                .toList();
        return tidings.callInTransaction(tx -> tx.publishAll(events));
    }

    static String dataOf(int number, int ships) {
        return "{\"ship\":\"ship-" + number % ships + "\",\"number\":" + number + "}";
    }

    static int numberOf(ForwardedEvent event) {
        return JsonMapper.shared().readTree(event.data()).path("number").asInt();
    }

    List<Integer> effects() {
        return sql.query("select number from " + name + ".effect order by id", (row, index) -> row.getInt(1));
    }

    /** @param from a table of the store, with a condition */
    int count(String from) {
        return requireNonNull(sql.queryForObject("select count(*) from " + name + "." + from, Integer.class));
    }

    static void assertEachOnceInOrder(List<Integer> numbers, int count, int ships) {
        assertThat(numbers.stream().sorted())
                .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());
        assertThat(numbers.stream()
                        .collect(Collectors.groupingBy(number -> number % ships))
                        .values())
                .allSatisfy(line -> assertThat(line).isSorted());
    }

    static Optional<Trouble> sinkTrouble(Tidings tidings) {
        return tidings.troubles().stream()
                .filter(each -> each.code().equals("sink-fails"))
                .findAny();
    }

    static Trouble awaitSinkTrouble(Tidings tidings) {
        return await().until(() -> sinkTrouble(tidings), Optional::isPresent).orElseThrow();
    }

    static List<DeadLetter> deadLetters(Tidings tidings) {
        return tidings.deadLetters().list(UnhandledFilter.ALL, 0, 100);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        instances.reversed().forEach(Tidings::close);
        pool.close();
    }
}
