package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** The verdict on a change, compared with what Jackson can read, in both directions. */
class ChangesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final JsonMapper MAPPER = CloudEventsJson.dataMapper(FORMAT);

    /**
     * One change of a record.
     *
     * @param before data of the earlier version, including problematic values
     * @param after data of the current version
     */
    record Row(String change, List<? extends Record> before, List<? extends Record> after, Change asks) {

        @Override
        public String toString() {
            return change;
        }
    }

    record Name(String name) {}

    record NameAndNick(String name, @Nullable String nick) {}

    record NameAndAge(String name, int age) {}

    record NullableName(@Nullable String name) {}

    record OptionalName(Optional<String> name) {}

    record Label(String label) {}

    record LabelOnceName(@JsonAlias("name") String label) {}

    record RenamedOnTheWire(@JsonProperty("name") String title) {}

    record IntAge(int age) {}

    record BoxedAge(Integer age) {}

    record LongAge(long age) {}

    record DoubleAge(double age) {}

    record TextAge(String age) {}

    record WithId(UUID id) {}

    record WithTextId(String id) {}

    record WithTime(Instant id) {}

    enum Colour {
        RED,
        GREEN
    }

    enum MoreColour {
        RED,
        GREEN,
        BLUE
    }

    record Painted(Colour id) {}

    record PaintedMore(MoreColour id) {}

    enum OpenColour {
        RED,
        @JsonEnumDefaultValue
        OTHER
    }

    enum MoreOpenColour {
        RED,
        BLUE,
        @JsonEnumDefaultValue
        OTHER
    }

    record PaintedOpenly(OpenColour id) {}

    record PaintedMoreOpenly(MoreOpenColour id) {}

    record CustomerId(@JsonValue UUID value) {}

    record WithCustomerId(CustomerId id) {}

    record ByNumber(Map<Integer, String> names) {}

    record Names(List<String> names) {}

    record NamesWithGaps(List<@Nullable String> names) {}

    record NameSet(Set<String> names) {}

    record NamesByKey(Map<String, String> names) {}

    record OneName(String names) {}

    record Numbers(List<Integer> names) {}

    record Line(String sku, int quantity) {}

    record LineOfMany(String sku, long quantity) {}

    record Order(List<Line> lines) {}

    record OrderOfMany(List<LineOfMany> lines) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({@JsonSubTypes.Type(value = Card.class, name = "card")})
    sealed interface Payment permits Card {}

    record Card(String digits) implements Payment {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = CreditCard.class, name = "card"),
        @JsonSubTypes.Type(value = Cash.class, name = "cash")
    })
    sealed interface WiderPayment permits CreditCard, Cash {}

    record CreditCard(String digits) implements WiderPayment {}

    record Cash() implements WiderPayment {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({@JsonSubTypes.Type(value = DebitCard.class, name = "card")})
    sealed interface OtherPayment permits DebitCard {}

    record DebitCard(String digits) implements OtherPayment {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind", defaultImpl = OtherMeans.class)
    @JsonSubTypes({@JsonSubTypes.Type(value = GiftCard.class, name = "card")})
    sealed interface OpenPayment permits GiftCard, OtherMeans {}

    record GiftCard(String digits) implements OpenPayment {}

    record OtherMeans() implements OpenPayment {}

    record PaidOpenly(OpenPayment payment) {}

    record Paid(Payment payment) {}

    record PaidWider(WiderPayment payment) {}

    record PaidOther(OtherPayment payment) {}

    record Tree(String name, List<Tree> children) {}

    record Wood(String name, List<Wood> children) {}

    private static Row row(String change, Change asks, List<? extends Record> before, List<? extends Record> after) {
        return new Row(change, before, after, asks);
    }

    /** The same change forwards and backwards. */
    private static Stream<Row> both(
            String there,
            Change asks,
            String back,
            Change asksBack,
            List<? extends Record> one,
            List<? extends Record> other) {
        return Stream.of(row(there, asks, one, other), row(back, asksBack, other, one));
    }

    static Stream<Row> changes() {
        var id = UUID.fromString("0190a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b");
        var name = List.of(new Name("Ada"));
        var age = List.of(new IntAge(1));
        return Stream.of(
                        both(
                                "a nullable component is added",
                                Change.MINOR,
                                "a nullable component is removed",
                                Change.MINOR,
                                name,
                                List.of(new NameAndNick("Ada", null), new NameAndNick("Ada", "ace"))),
                        both(
                                "a required component is added",
                                Change.MINOR_WITH_UPCASTER,
                                "a required component is removed",
                                Change.MAJOR,
                                name,
                                List.of(new NameAndAge("Ada", 36))),
                        both(
                                "a component becomes nullable",
                                Change.MAJOR,
                                "a nullable component becomes required",
                                Change.MINOR_WITH_UPCASTER,
                                name,
                                List.of(new NullableName("Ada"), new NullableName(null))),
                        both(
                                "int becomes long",
                                Change.MAJOR,
                                "long becomes int",
                                Change.MINOR_WITH_UPCASTER,
                                age,
                                List.of(new LongAge(Long.MAX_VALUE))),
                        both(
                                "long becomes double",
                                Change.MAJOR,
                                "double becomes long",
                                Change.MINOR_WITH_UPCASTER,
                                List.of(new LongAge(1)),
                                List.of(new DoubleAge(0.5))),
                        both(
                                "a number becomes a text",
                                Change.MAJOR,
                                "a text becomes a number",
                                Change.MAJOR,
                                age,
                                List.of(new TextAge("1"))),
                        both(
                                "a UUID becomes a text",
                                Change.MAJOR,
                                "a text becomes a UUID",
                                Change.MINOR_WITH_UPCASTER,
                                List.of(new WithId(id)),
                                List.of(new WithTextId("Ada"))),
                        both(
                                "a time becomes a text",
                                Change.MAJOR,
                                "a text becomes a time",
                                Change.MINOR_WITH_UPCASTER,
                                List.of(new WithTime(Instant.EPOCH)),
                                List.of(new WithTextId("Ada"))),
                        both(
                                "an enum becomes a text",
                                Change.MAJOR,
                                "a text becomes an enum",
                                Change.MINOR_WITH_UPCASTER,
                                List.of(new Painted(Colour.RED)),
                                List.of(new WithTextId("BROWN"))),
                        both(
                                "an enum constant is added",
                                Change.MAJOR,
                                "an enum constant is removed",
                                Change.MINOR_WITH_UPCASTER,
                                List.of(new Painted(Colour.RED)),
                                List.of(new PaintedMore(MoreColour.BLUE))),
                        both(
                                "a subtype is added",
                                Change.MAJOR,
                                "a subtype is removed",
                                Change.MINOR_WITH_UPCASTER,
                                List.of(new Paid(new Card("4242"))),
                                List.of(new PaidWider(new Cash()))),
                        both(
                                "the discriminator changes",
                                Change.MAJOR,
                                "the discriminator changes back",
                                Change.MAJOR,
                                List.of(new Paid(new Card("4242"))),
                                List.of(new PaidOther(new DebitCard("4242")))),
                        both(
                                "one becomes many",
                                Change.MAJOR,
                                "many become one",
                                Change.MAJOR,
                                List.of(new OneName("Ada")),
                                List.of(new Names(List.of("Ada")))),
                        both(
                                "a list becomes a map",
                                Change.MAJOR,
                                "a map becomes a list",
                                Change.MAJOR,
                                List.of(new Names(List.of("Ada"))),
                                List.of(new NamesByKey(Map.of("a", "Ada")))),
                        both(
                                "a list becomes a set",
                                Change.MINOR,
                                "a set becomes a list",
                                Change.MINOR,
                                List.of(new Names(List.of("Ada", "Ada"))),
                                List.of(new NameSet(Set.of("Ada")))),
                        both(
                                "elements become nullable",
                                Change.MAJOR,
                                "nullable elements become required",
                                Change.MINOR_WITH_UPCASTER,
                                List.of(new Names(List.of("Ada"))),
                                List.of(new NamesWithGaps(Arrays.asList("Ada", null)))),
                        both(
                                "elements become numbers",
                                Change.MAJOR,
                                "elements become texts",
                                Change.MAJOR,
                                List.of(new Names(List.of("Ada"))),
                                List.of(new Numbers(List.of(1)))),
                        both(
                                "a nested int becomes long",
                                Change.MAJOR,
                                "a nested long becomes int",
                                Change.MINOR_WITH_UPCASTER,
                                List.of(new Order(List.of(new Line("a", 1)))),
                                List.of(new OrderOfMany(List.of(new LineOfMany("a", Long.MAX_VALUE))))),
                        Stream.of(
                                row(
                                        "an open enum gets a constant",
                                        Change.MINOR,
                                        List.of(new PaintedOpenly(OpenColour.RED)),
                                        List.of(new PaintedMoreOpenly(MoreOpenColour.BLUE))),
                                row(
                                        "a subtype is added for open readers",
                                        Change.MINOR,
                                        List.of(new PaidOpenly(new GiftCard("4242"))),
                                        List.of(new PaidWider(new Cash()), new PaidWider(new CreditCard("4242")))),
                                row(
                                        "a UUID gets a class of its own",
                                        Change.PATCH,
                                        List.of(new WithId(id)),
                                        List.of(new WithCustomerId(new CustomerId(id)))),
                                row(
                                        "keys of a map become texts",
                                        Change.MAJOR,
                                        List.of(new ByNumber(Map.of(1, "Ada"))),
                                        List.of(new NamesByKey(Map.of("first", "Ada")))),
                                row("a required component is renamed", Change.MAJOR, name, List.of(new Label("Ada"))),
                                row(
                                        "a renamed component has an alias",
                                        Change.MAJOR,
                                        name,
                                        List.of(new LabelOnceName("Ada"))),
                                row(
                                        "only the Java name changes",
                                        Change.PATCH,
                                        name,
                                        List.of(new RenamedOnTheWire("Ada"))),
                                row("an int is boxed", Change.PATCH, age, List.of(new BoxedAge(1))),
                                row(
                                        "a nullable component becomes Optional",
                                        Change.PATCH,
                                        List.of(new NullableName(null), new NullableName("Ada")),
                                        List.of(
                                                new OptionalName(Optional.empty()),
                                                new OptionalName(Optional.of("Ada")))),
                                row(
                                        "a recursive class is renamed",
                                        Change.PATCH,
                                        List.of(new Tree("a", List.of(new Tree("b", List.of())))),
                                        List.of(new Wood("a", List.of(new Wood("b", List.of())))))))
                .flatMap(rows -> rows);
    }

    private static Contract contract(Row row, List<? extends Record> data) {
        var schema = SchemaJson.write(ShapeReader.read(data.getFirst().getClass(), MAPPER));
        return new Contract(
                "test." + row.change().hashCode(),
                "1.0.0",
                "event",
                "test.events",
                "test",
                "",
                false,
                schema,
                List.of());
    }

    private static boolean canRead(List<? extends Record> written, Class<? extends Record> reader) {
        for (var data : written) {
            try {
                FORMAT.decodeData(FORMAT.encodeData(data), reader);
            } catch (InvalidMessageException e) {
                return false;
            }
        }
        return true;
    }

    @ParameterizedTest
    @MethodSource("changes")
    void the_verdict_matches_what_jackson_reads(Row row) {
        var verdict = Verdict.of(List.of(contract(row, row.before())), contract(row, row.after()));

        assertThat(verdict.forOldReaders().isEmpty())
                .as("old readers read new messages; misfits: %s", verdict.forOldReaders())
                .isEqualTo(canRead(row.after(), row.before().getFirst().getClass()));
        assertThat(verdict.forNewReaders().isEmpty())
                .as("new readers read old messages; misfits: %s", verdict.forNewReaders())
                .isEqualTo(canRead(row.before(), row.after().getFirst().getClass()));
        assertThat(verdict.change() == Change.NONE ? Change.PATCH : verdict.change())
                .isEqualTo(row.asks());
    }
}
