package dev.tidings.json.internal.values;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.tidings.Limits;
import dev.tidings.Personal;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.PersonalCipher;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** A text of the application may begin as an encrypted value does. */
class MarkedTextsTest {

    private static final String ENCRYPTED =
            "tidings:personal:AQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHyAhIiMkJSYnKCkqKywtLi8w";

    private final MessageFormat format = CloudEventsJson.format();

    record Texts(String one, List<String> list, Set<String> set, Map<String, String> map, Optional<String> optional) {}

    record Unmarked(String email) {}

    record Marked(String id, @Personal(of = "id") String email) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tidings:personal:",
                "tidings:personal:a note",
                "tidings:personal:~",
                "tidings:personal:~~x",
                ENCRYPTED
            })
    void a_text_with_the_mark_reads_back_equal(String text) {
        var texts = new Texts(text, List.of(text), Set.of(text), Map.of(text, text), Optional.of(text));
        var keyed = format.encrypting(new OneValue());
        var marked = new Marked("ada", text);

        assertThat(format.decodeData(format.encodeData(texts), Texts.class)).isEqualTo(texts);
        assertThat(keyed.decodeData(keyed.encodeData(marked), Marked.class)).isEqualTo(marked);
    }

    static final class Stripping extends ValueSerializer<String> {
        @Override
        public void serialize(String text, JsonGenerator json, SerializationContext context) {
            json.writeString(text.strip());
        }
    }

    static final class Passing extends ValueSerializer<String> {
        @Override
        public void serialize(String text, JsonGenerator json, SerializationContext context) {
            context.writeValue(json, text);
        }
    }

    static final class Taking extends ValueDeserializer<String> {
        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) {
            return parser.getString();
        }
    }

    record Annotated(
            @JsonSerialize(using = Stripping.class) String written,
            @JsonSerialize(using = Passing.class) String passed,
            @JsonSerialize(contentUsing = Stripping.class) List<String> list,
            @JsonDeserialize(using = Taking.class) String read,

            @JsonSerialize(using = Stripping.class) @JsonDeserialize(using = Taking.class)
            String both) {}

    @ParameterizedTest
    @ValueSource(strings = {"tidings:personal:~x", ENCRYPTED})
    void a_text_with_the_mark_passes_the_serializer_of_a_mapper(String text) {
        var own = CloudEventsJson.with(
                JsonMapper.builder()
                        .addModule(new SimpleModule().addSerializer(String.class, new Stripping()))
                        .build(),
                Limits.DEFAULT);
        var texts = new Texts(text, List.of(text), Set.of(text), Map.of(text, text), Optional.of(text));
        var keyed = own.encrypting(new OneValue());
        var marked = new Marked("ada", text);

        assertThat(own.decodeData(own.encodeData(texts), Texts.class)).isEqualTo(texts);
        assertThat(own.decodeData(own.encodeData(new Unmarked(" " + text)), Unmarked.class))
                .isEqualTo(new Unmarked(text));
        assertThat(keyed.decodeData(keyed.encodeData(marked), Marked.class)).isEqualTo(marked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tidings:personal:~x", ENCRYPTED})
    void a_text_with_the_mark_passes_the_serializer_and_the_deserializer_of_a_component(String text) {
        var texts = new Annotated(text, text, List.of(text), text, text);

        assertThat(format.decodeData(format.encodeData(texts), Annotated.class)).isEqualTo(texts);
    }

    record Prefixed(@JsonUnwrapped(prefix = "its_") Annotated texts) {}

    @Test
    void such_components_may_have_a_prefix() {
        var text = "tidings:personal:~x";
        var prefixed = new Prefixed(new Annotated(text, text, List.of(text), text, text));

        assertThat(format.decodeData(format.encodeData(prefixed), Prefixed.class))
                .isEqualTo(prefixed);
    }

    @Test
    void a_text_that_cannot_be_mistaken_is_written_as_it_is() {
        assertThat(format.encodeData(new Unmarked("tidings:personal:a note")))
                .isEqualTo("{\"email\":\"tidings:personal:a note\"}");
    }

    @Test
    void a_reader_without_the_mark_reads_an_encrypted_value_as_erased() {
        var written = format.encrypting(new OneValue()).encodeData(new Marked("ada", "ada@example.org"));

        assertThat(format.decodeData(written, Unmarked.class)).isEqualTo(new Unmarked(Personal.ERASED));
    }

    private static final class OneValue implements PersonalCipher {

        private String value = "";

        @Override
        public String encrypt(String person, String member, String plain) {
            value = plain;
            return ENCRYPTED;
        }

        @Override
        public @Nullable String decrypt(Set<String> neighbours, String member, String encrypted) {
            return encrypted.equals(ENCRYPTED) ? value : null;
        }
    }
}
