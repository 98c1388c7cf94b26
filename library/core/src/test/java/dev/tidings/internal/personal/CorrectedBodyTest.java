package dev.tidings.internal.personal;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A corrected body never has plain text where the original is encrypted. Single quotes stand for double ones. */
class CorrectedBodyTest {

    private final PersonKey ada = new PersonKey(UUID.randomUUID(), "ada", AesGcm.newKey());
    private final PersonKey grace = new PersonKey(UUID.randomUUID(), "grace", AesGcm.newKey());
    private final Map<UUID, PersonKey> keys = Map.of(ada.id(), ada, grace.id(), grace);
    private final KeyedCipher cipher = new KeyedCipher(person -> person.equals("ada") ? ada : grace, keys);
    private final String original = "{'shop':{'name':'North'},'guests':[" + guest("ada") + "," + guest("grace") + "]}";

    private String guest(String id) {
        return "{'id':'" + id + "','name':'" + cipher.encrypt(id, "name", "\"x\"") + "'}";
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    @Test
    void other_corrections_are_stored_as_they_are() {
        var corrected = json("{'shop':{'name':'South'},'guests':[{'id':'ada','name':null}," + guest("grace") + "]}");

        assertThat(new CorrectedBody(json(original), corrected).requireEncrypted())
                .isEqualTo(corrected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'guests':[{'id':'ada','name':'Ada'}]}",
                "{'guests':[{},{},{'name' : {'first':'Ada'}}]}",
                "{'guests':[{'n\\u0061me':'Ada'}]}",
                "{'guest':{'name':'Ada"
            })
    void plain_text_is_refused_without_a_key(String corrected) {
        assertThatThrownBy(new CorrectedBody(json(original), json(corrected))::requireEncrypted)
                .hasMessageContaining("\"name\" is personal")
                .hasMessageNotContaining("Ada");
    }

    @Test
    void a_malformed_original_or_another_encoding_hides_nothing() {
        var corrected = "{\"guests\":[{\"name\":\"Ada\"}]}";

        assertThatThrownBy(new CorrectedBody(json("{'guests:[" + guest("ada")), json(corrected))::requireEncrypted)
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(new CorrectedBody(json(original), corrected.getBytes(UTF_16LE))::requireEncrypted)
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_value_gets_the_key_of_the_person_beside_it() {
        var corrected = json("{'guests':[{'name':{'name':'Grace \\'G\\''},'id':'grace'}]}");

        var stored = new String(new CorrectedBody(json(original), corrected).encrypted(ids -> keys), UTF_8);

        var encrypted = stored.substring(stored.indexOf("tidings:"), stored.indexOf("\",\"id\""));
        assertThat(cipher.decrypt(Set.of("grace"), "name", encrypted)).isEqualTo("{\"name\":\"Grace \\\"G\\\"\"}");
    }
}
