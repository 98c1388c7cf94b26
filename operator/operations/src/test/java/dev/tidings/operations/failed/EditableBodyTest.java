package dev.tidings.operations.failed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.MessageProperties;
import dev.tidings.internal.deadletter.UnhandledViews.DeadLetterRow;
import dev.tidings.internal.deadletter.UnhandledViews.FailureRow;
import dev.tidings.internal.deadletter.UnhandledViews.MessageRow;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditableBodyTest {

    private static final String JSON = "application/json";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"z\":1.50, \"big\" :12345678901234567890123,\t\"e\":1E+400,\"a\":\"OLD\"}",
                "{\"s\":\"\\u00e4\\/\\ud800\\u0000 ä😀\u2028\u0085\",\"a\":\"OLD\"}",
                "\uFEFF{\"a\":\"OLD\"}",
                "\n\n{\n \"a\":\"OLD\"\n}\n",
                "\r\n{\r\n \"a\":\"OLD\"\r\n}\r\n",
                "{\r\"a\":\"OLD\"\r}",
                "{\r\n\"a\":\"OLD\",\n\"b\":2,\r\"c\":\"OLD\"\r\n}\n"
            })
    void bytes_that_nobody_edited_stay_identical(String stored) {
        var editable = editable(stored);

        assertThat(editable.with(submitted(editable.text()))).isEmpty();
        assertThat(editable.with(submitted(editable.text().replace("OLD", "NEW"))))
                .contains(stored.replace("OLD", "NEW").getBytes(UTF_8));
    }

    @Test
    void lines_keep_their_ends_when_others_come_and_go() {
        var random = new Random(1);
        var ends = List.of("\n", "\r\n", "\r");
        for (int run = 0; run < 500; run++) {
            var stored = new StringBuilder("[\n");
            var typed = new StringBuilder("[\n");
            var kept = new StringBuilder();
            for (int line = 10; line < 20; line++) {
                var end = ends.get(random.nextInt(3));
                stored.append(line).append(',').append(end);
                if (random.nextInt(4) == 0) typed.append("true,\n");
                if (random.nextInt(4) == 0) continue;
                typed.append(line).append(",\n");
                kept.append(line).append(',').append(end);
            }

            var body = editable(stored + "0]").with(submitted(typed + "1]")).orElseThrow();

            assertThat(new String(body, UTF_8).replaceAll("true,(\r\n|\r|\n)", ""))
                    .isEqualTo("[\n" + kept + "1]");
        }
    }

    @Test
    void a_body_stays_in_its_declared_charset() {
        var latin = EditableBody.of(content("{\"a\":\"ä\"}".getBytes(ISO_8859_1), JSON + "; charset=ISO-8859-1", null));

        assertThat(latin.with("{\"a\":\"äö\"}")).contains("{\"a\":\"äö\"}".getBytes(ISO_8859_1));
        assertThatThrownBy(() -> latin.with("{\"a\":\"€\"}")).hasMessageContaining("ISO-8859-1 cannot hold");
    }

    @Test
    void a_text_that_the_service_could_not_read_is_refused() {
        var editable = editable("{");

        assertThatThrownBy(() -> editable.with("{\n\"a\":}")).hasMessageContaining("not JSON, line 2");
        assertThatThrownBy(() -> editable.with("{\"a\":1,\"a\":2}")).hasMessageContaining("Duplicate");
        assertThatThrownBy(() -> editable.with("\"\0\"")).hasMessageContaining("not JSON");
        assertThatThrownBy(() -> editable.with("\"\uD800\"")).hasMessageContaining("JSON escape");
        assertThatThrownBy(() -> editable.with("\"" + "ä".repeat(40_000) + "\""))
                .hasMessageContaining("64 KiB");
    }

    @Test
    void a_body_that_a_text_field_would_change_is_refused() {
        assertThat(EditableBody.obstacle(content(new byte[] {'"', (byte) 0xE4, '"'}, JSON, null)))
                .contains("not text in UTF-8");
        assertThat(EditableBody.obstacle(content("{}".getBytes(UTF_16LE), JSON, null)))
                .contains("NUL");
        assertThat(EditableBody.obstacle(content("{}".getBytes(UTF_8), JSON, "gzip")))
                .contains("content encoding gzip");
        assertThat(EditableBody.obstacle(content("{}".getBytes(UTF_8), JSON + ";charset=x", null)))
                .contains("charset x");
        assertThat(EditableBody.obstacle(content(" ".repeat(70_000).getBytes(UTF_8), JSON, null)))
                .contains("64 KiB");
    }

    @Test
    void a_preview_that_ends_within_a_character_is_still_text() {
        var preview =
                content(("\"" + "ä".repeat(40_000)).getBytes(UTF_8), JSON, null).body();

        assertThat(preview.isWhole()).isFalse();
        assertThat(preview.readable()).isEqualTo("\"" + "ä".repeat(32_767));
    }

    /** A browser sends each line end of a text field as CRLF. */
    private static String submitted(String text) {
        return text.replace("\n", "\r\n");
    }

    private static EditableBody editable(String stored) {
        return EditableBody.of(content(stored.getBytes(UTF_8), JSON, null));
    }

    private static Letter.Content content(byte[] body, String type, @Nullable String encoding) {
        var properties = new MessageProperties(type, encoding, null, null, null, null, null, null, Map.of());
        var message = new MessageRow("queue", "", "", null, null, null, null, null);
        var failure = new FailureRow("malformed", "", null, Instant.EPOCH, Instant.EPOCH);
        var letter = new Letter(new DeadLetterRow(1, message, failure, 1, 0, false, null), 0);
        var start = Arrays.copyOf(body, Math.min(body.length, BodyPreview.LONGEST));
        return new Letter.Content(letter, properties, null, new BodyPreview(start, body.length, properties), null);
    }
}
