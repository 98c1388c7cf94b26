package dev.tidings.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EscapesTest {
    private static final String REVERSAL = Character.toString(0x202e);

    @Test
    void hidden_characters_become_json_escapes() {
        var text = new String(new int[] {'a', 0x202e, 0x2066, 0x200b, 0x9b, 0x2028, 0xe0041}, 0, 7);

        assertThat(Escapes.shown(text)).isEqualTo("a\\u202e\\u2066\\u200b\\u009b\\u2028\\udb40\\udc41");
        assertThat(Escapes.restored(Escapes.shown(text) + "!", text)).isEqualTo(text + "!");
    }

    @Test
    void scripts_emoji_and_line_ends_stay() {
        var text = "שלום\tZoë\r\n👩" + Character.toString(0x200d) + "💻";

        assertThat(Escapes.shown(text)).isEqualTo(text);
    }

    @Test
    void an_escape_of_the_original_stays_an_escape() {
        assertThat(Escapes.restored("\\u202e!", "\\u202e" + REVERSAL)).isEqualTo("\\u202e!");
    }

    @Test
    void a_text_cannot_reverse_a_log_line() {
        assertThat(LogText.of("a" + REVERSAL)).isEqualTo("a\\u202e");
    }
}
