package dev.tidings.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Personal;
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
