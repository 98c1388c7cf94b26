package dev.tidings.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An operator reads the body of a dead letter, and corrects it in an editor. */
@ExtendWith(Parts.Extension.class)
@Tag("faults")
class DeadLetterBodiesTest {

    private static final String BODY = "{\"name\":\"Zoë\"}";

    @TempDir
    Path directory;

    @Test
    void a_file_in_utf_16_or_with_a_byte_order_mark_is_stored_as_utf_8(Parts parts) throws SQLException, IOException {
        var rows = one(parts, "{}");

        for (var charset : List.of("UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE", "UTF-8"))
            for (var mark : List.of("\uFEFF", "")) {
                set(parts, rows, "state = 'DEAD', due_at = null, edited_body = null");

                var replayed = replay(rows, (mark + BODY).getBytes(Charset.forName(charset)));

                assertThat(replayed.exitCode()).as(replayed.err()).isZero();
                assertThat(rows.count("edited_body = " + bytea(BODY.getBytes(UTF_8))))
                        .as(charset)
                        .isOne();
            }
    }

    @Test
    void a_file_that_the_service_could_not_read_is_refused_with_its_line(Parts parts) throws SQLException, IOException {
        var rows = one(parts, "{}");

        assertRefused(rows, "{\"a\":1,\n\"a\":2}".getBytes(UTF_8), "is not JSON, line 2");
        assertRefused(rows, ("\n" + BODY).getBytes(ISO_8859_1), "Save it as UTF-8");
        assertRefused(rows, "{\n<<<<<<< HEAD\n}".getBytes(UTF_8), "is not JSON, line 2");
        assertRefused(rows, "[".repeat(2000).getBytes(UTF_8), "is not JSON");
        assertRefused(rows, "\uFEFF\r\n".getBytes(UTF_8), "is empty");
    }

    @Test
    void a_body_is_shown_and_corrected_in_the_charset_of_its_message(Parts parts) throws SQLException, IOException {
        var rows = one(parts, "{}");
        set(parts, rows, "properties = '{\"contentType\":\"application/json; charset=ISO-8859-1\"}'");
        set(parts, rows, "body = " + bytea(BODY.getBytes(ISO_8859_1)));

        assertRefused(rows, "{\"price\":\"5 €\"}".getBytes(UTF_8), "ISO-8859-1");
        assertThat(rows.run("dlq", "show", "1").out()).contains("Zoë");
        assertThat(rows.run("dlq", "show", "1", "--body").out()).isEqualTo(BODY);
        assertThat(replay(rows, BODY.getBytes(UTF_8)).exitCode()).isZero();
        assertThat(rows.count("edited_body = body")).isOne();
    }

    @Test
    void a_body_in_undeclared_utf_16_can_be_printed_for_a_correction(Parts parts) throws SQLException {
        var rows = one(parts, "{}");
        set(parts, rows, "body = " + bytea(BODY.getBytes(UTF_16)));

        assertThat(rows.run("dlq", "show", "1", "--body").out()).isEqualTo(BODY);
    }

    @Test
    void a_correction_is_refused_if_the_properties_make_each_body_unreadable(Parts parts)
            throws SQLException, IOException {
        var rows = one(parts, "{}");

        set(parts, rows, "properties = '{\"contentEncoding\":\"gzip\"}'");
        assertRefused(rows, BODY.getBytes(UTF_8), "content encoding gzip");
        set(parts, rows, "properties = '{\"contentType\":\"application/json;charset=unheard\"}'");
        assertRefused(rows, BODY.getBytes(UTF_8), "charset unheard");
    }

    @Test
    void show_prints_the_tokens_of_the_body(Parts parts) throws SQLException {
        var rows = one(parts, "{\"sum\":12345678.10,\"sum\":[1e400, -0.0,{}],\"to\":{\"a\":\"\\u00e9, \\\"{:\\\\\"}}");

        assertThat(rows.run("dlq", "show", "1").out().stripTrailing()).endsWith("""
                  {
                    "sum" : 12345678.10,
                    "sum" : [ 1e400, -0.0, { } ],
                    "to" : {
                      "a" : "\\u00e9, \\"{:\\\\"
                    }
                  }\
                """);
    }

    @Test
    void a_reversal_is_printed_and_exported_as_an_escape(Parts parts) throws SQLException {
        var reversal = Character.toString(0x202e);
        var rows = UnhandledRows.fresh(parts).dead("a", "user" + reversal, "X", "\"" + reversal + "\"");

        for (var call : List.of("dlq export", "dlq list", "dlq list --json", "dlq show 1"))
            assertThat(rows.run(call.split(" ", -1)).out())
                    .as(call)
                    .contains("user\\u202e")
                    .doesNotContain(reversal);
    }

    private void assertRefused(UnhandledRows rows, byte[] file, String why) throws SQLException, IOException {
        var refused = replay(rows, file);

        assertThat(refused.err()).contains("body.json", why);
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(rows.count("state = 'DEAD' and edited_body is null")).isOne();
    }

    private Operator.Outcome replay(UnhandledRows rows, byte[] content) throws IOException {
        var file = Files.write(directory.resolve("body.json"), content);
        return rows.run("dlq", "replay", "1", "--body", file.toString());
    }

    private static UnhandledRows one(Parts parts, String body) throws SQLException {
        return UnhandledRows.fresh(parts).dead("a", "user.created", "X", body);
    }

    private static void set(Parts parts, UnhandledRows rows, String columns) throws SQLException {
        parts.execute("update " + rows.schema() + ".unhandled set " + columns);
    }

    private static String bytea(byte[] bytes) {
        return "decode('" + HexFormat.of().formatHex(bytes) + "', 'hex')";
    }
}
