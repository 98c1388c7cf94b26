package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.Answers;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Saga;
import dev.tidings.spi.MessageFormat;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Events, states of sagas and replies return equal from PostgreSQL, or are refused before they are stored. */
class StoredValuesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2026-07-01T12:00:00+02:00[Europe/Berlin]");

    @RegisterExtension
    final World world = new World();

    record Sku(String code) {}

    @EventType("basket.filled")
    record Filled(Map<Sku, Integer> counts, ZonedDateTime at, String note) {}

    @Test
    void an_event_returns_equal_and_a_refused_one_leaves_its_stream_readable() throws Exception {
        var tidings = world.start(builder -> builder.types(Filled.class));
        var stream = StreamId.of("basket", 1);
        var filled = new Filled(Map.of(new Sku("a"), 1), BERLIN, "\0 and half of " + "🐦".charAt(0));
        var tooLong = new Filled(Map.of(new Sku("a".repeat(60_000)), 1), BERLIN, "");

        tidings.inTransaction(tx -> tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(filled)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> tidings.inTransaction(
                        tx -> tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(tooLong))))
                .withMessageContaining("$.counts");

        assertThat(tidings.events().read(stream, 0, 10))
                .singleElement()
                .matches(each -> each.data().equals(filled));
    }

    /** The name of its type is longer than that of its components, so {@code jsonb} puts it last. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kindOfDelivery")
    @JsonSubTypes(@JsonSubTypes.Type(value = Courier.class, name = "courier"))
    sealed interface Delivery permits Courier {}

    record Courier(List<ZonedDateTime> at, BigDecimal fee) implements Delivery {}

    record Order(BigDecimal total, double change, Map<String, Object> extras, List<Delivery> deliveries) {}

    private static final Order ORDER = new Order(
            new BigDecimal("1000").stripTrailingZeros(),
            -0.0,
            Map.of("a/b", 1e10),
            List.of(new Courier(List.of(BERLIN.withFixedOffsetZone(), BERLIN), new BigDecimal("1.10"))));

    @Test
    void a_reply_returns_equal() throws Exception {
        assertThat(keptAndRead(ORDER)).isEqualTo(ORDER);
    }

    @Test
    void the_state_of_a_saga_returns_equal() throws Exception {
        var saga = Saga.named("order", 1, Order.class)
                .startedBy(Orders.Placed.class, Orders.Placed::order, placed -> ORDER)
                .local("look", (order, tx) -> order);
        var orders = new OrderServices(world).orders(saga);

        OrderServices.place(orders, "o1", 1);

        await().until(() -> world.count("select count(*) from {schema}.saga") == 1);
        assertThat(FORMAT.decodeData(OrderServices.saga(orders, "o1").state(), Order.class))
                .isEqualTo(ORDER);
    }

    record Raw(@JsonRawValue Object part) {}

    record Note(List<String> lines) {}

    record Amount(BigDecimal value) {}

    @Test
    void a_value_that_jsonb_cannot_hold_is_refused_with_its_path() {
        Map.of(
                        "$.lines[1] has the character NUL", new Note(List.of("", "a\0")),
                        "$.lines[0] has an unpaired surrogate", new Note(List.of("🐦".substring(1))),
                        "$.value would have more than 1000 digits", new Amount(new BigDecimal("1E+2000")),
                        "$.part.a occurs twice", new Raw("{\"a\":1,\"a\":2}"))
                .forEach((told, value) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> keptAndRead(value))
                        .withMessageContaining(told));
    }

    private Record keptAndRead(Record reply) throws SQLException {
        var answers = requireNonNull(world.store().answers());
        try (var connection = world.dataSource().getConnection()) {
            var answer = new Answers.Answer("order.told", FORMAT.encodeData(reply));
            answers.keep(connection, "saga", "step", Answers.Entry.EMPTY.done(answer));
            var kept = requireNonNull(answers.open(connection, "saga", "step").done());
            return FORMAT.decodeData(kept.data(), reply.getClass());
        }
    }

    sealed interface Shape permits Point {}

    record Point(int x, int y) implements Shape {}

    @EventType("board.set")
    record BoardSet(Map<Point, String> pieces) {}

    @EventType("shape.drawn")
    record Drawn(Optional<Shape> shape) {}

    @Test
    void a_type_that_cannot_be_read_back_stops_the_start() {
        var saga = Saga.named("drawing", 1, Drawn.class)
                .startedBy(Orders.Placed.class, Orders.Placed::order, placed -> new Drawn(Optional.empty()))
                .local("look", (drawn, tx) -> drawn);
        var projection = Projection.named("drawings").on(Drawn.class, (event, tx) -> {});

        assertThatThrownBy(() -> world.start(builder -> builder.types(BoardSet.class)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("$.pieces has keys of the type Point");
        assertThatThrownBy(() -> world.start(builder -> builder.saga(saga)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("the component shape has the abstract type");
        assertThatThrownBy(() -> world.start(builder -> builder.project(projection)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("the component shape has the abstract type");
    }

    @Test
    void a_key_of_a_saga_that_the_database_would_change_is_refused() throws Exception {
        var saga = Saga.named("note", 1, Note.class)
                .startedBy(Orders.Placed.class, placed -> "🐦".substring(1), placed -> new Note(List.of()))
                .local("look", (note, tx) -> note);

        OrderServices.place(new OrderServices(world).orders(saga), "o1", 1);

        await().until(() -> world.deadLetters() + world.count("select count(*) from {schema}.saga") == 1);
        assertThat(world.count("select count(*) from {schema}.saga")).isZero();
        assertThat(world.text("select detail from {schema}.unhandled")).contains("unpaired surrogate");
    }
}
