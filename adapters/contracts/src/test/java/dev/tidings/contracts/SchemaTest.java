package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A schema accepts a value if and only if Jackson reads it. Known exceptions: {@code 3.0} is an integer for a schema
 * but not for Jackson, and a validator may ignore formats.
 */
class SchemaTest {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final int MUTATIONS = 2_000 * Integer.getInteger("tidings.cases", 1);

    /** Replacements of any type. */
    private static final List<String> STRANGERS = List.of(
            "null",
            "\"text\"",
            "\"\"",
            "0",
            "-1",
            "0.5",
            "3000000000",
            "true",
            "[]",
            "{}",
            "[null]",
            "[1]",
            "[\"a\"]",
            "{\"a\":null}",
            "{\"kind\":\"cash\"}",
            "{\"kind\":\"card\"}",
            "{\"sku\":\"a\",\"quantity\":1}");

    enum Colour {
        RED,
        GREEN
    }

    record Line(String sku, int quantity, @Nullable String note) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Card.class, name = "card"),
        @JsonSubTypes.Type(value = Cash.class, name = "cash")
    })
    sealed interface Payment permits Card, Cash {}

    record Card(String digits) implements Payment {}

    record Cash() implements Payment {}

    record Everything(
            String text,
            byte small,
            int count,
            long total,
            double ratio,
            boolean ready,
            Colour colour,
            Line line,
            Payment payment,
            List<Line> lines,
            short medium,
            List<@Nullable String> gaps,
            List<List<String>> grid,
            Map<String, Integer> counts,
            Optional<String> nick,
            @Nullable Line spare,
            @Nullable Colour other) {}

    private static final Shape.Described SHAPE = ShapeReader.read(Everything.class, CloudEventsJson.dataMapper(FORMAT));

    private static boolean binds(JsonNode data) {
        try {
            FORMAT.decodeData(data.toString(), Everything.class);
            return true;
        } catch (InvalidMessageException e) {
            return false;
        }
    }

    /** Replaces or removes one value at random. */
    private static void mutate(JsonNode data, Random random) {
        var places = new ArrayList<Runnable>();
        collect(data, random, places);
        places.get(random.nextInt(places.size())).run();
    }

    private static void collect(JsonNode node, Random random, List<Runnable> places) {
        if (node instanceof ObjectNode object)
            for (var member : List.copyOf(object.properties())) {
                places.add(() -> object.set(member.getKey(), stranger(random)));
                places.add(() -> object.remove(member.getKey()));
                collect(member.getValue(), random, places);
            }
        if (node instanceof ArrayNode array)
            for (int i = 0; i < array.size(); i++) {
                int index = i;
                places.add(() -> array.set(index, stranger(random)));
                collect(array.get(i), random, places);
            }
    }

    private static JsonNode stranger(Random random) {
        return JSON.readTree(STRANGERS.get(random.nextInt(STRANGERS.size())));
    }

    @ParameterizedTest
    @EnumSource(names = {"DRAFT_7", "DRAFT_2020_12"})
    void a_schema_accepts_what_jackson_reads(SpecificationVersion draft) {
        var schema = SchemaRegistry.withDefaultDialect(draft)
                .getSchema(SchemaJson.write(SHAPE).toString());
        var random = new Random(4711);
        int accepted = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            var data = Example.full(SHAPE);
            for (int times = random.nextInt(3); times > 0; times--) mutate(data, random);
            boolean isRead = binds(data);
            if (isRead) accepted++;
            assertThat(schema.validate(data).isEmpty()).as("%s", data).isEqualTo(isRead);
        }
        assertThat(accepted).isBetween(MUTATIONS / 10, MUTATIONS * 9 / 10);
    }

    record Guest(
            @Subject String id,
            @Personal String name,
            @Personal @Nullable LocalDate birthday) {}

    @Test
    void a_personal_component_is_a_text_for_others() {
        var guest = ShapeReader.read(Guest.class, CloudEventsJson.dataMapper(FORMAT));

        assertThat(guest.structure((Shape.Reference) guest.root()).members())
                .extractingByKeys("name", "birthday")
                .extracting(member -> member.part().shape())
                .containsExactly(Shape.Text.ANY, new Shape.Text("personal"));
        assertThat(FORMAT.decodeData(Example.full(guest).toString(), Guest.class))
                .isEqualTo(new Guest("text", "text", null));
    }

    @Test
    void a_schema_keeps_the_whole_shape() {
        assertThat(SchemaJson.read(SchemaJson.write(SHAPE))).isEqualTo(SHAPE);
    }
}
