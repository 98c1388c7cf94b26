package dev.tidings.operations.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.operations.contract.Structure.Field;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class StructureTest {

    @Test
    void each_kind_of_value_has_words_and_the_record_of_the_message_comes_first() {
        var schema = JsonMapper.shared().readTree("""
            {"$ref": "#/definitions/Order", "definitions": {
              "Line": {"properties": {}},
              "Order": {"properties": {
                "lines": {"type": "array", "items": {"$ref": "#/definitions/Line"}},
                "state": {"type": "string", "enum": ["OPEN", "PAID"]},
                "notes": {"anyOf": [{"type": "object", "additionalProperties": {"type": "boolean"}}, {"type": "null"}]},
                "email": {"anyOf": [{"type": "string"}, {"type": "null"}], "x-personal": {"type": "string", "format": "email"}},
                "paid": {"x-discriminator": "kind", "oneOf": [{"allOf": [{}, {"$ref": "#/definitions/Card"}]}]},
                "later": {"type": ["of a later release"]}}}}}""");

        var structures = Structure.allOf(schema);

        assertThat(structures).extracting(Structure::name).containsExactly("Order", "Line");
        assertThat(structures.getFirst().fields())
                .containsExactly(
                        new Field("lines", "list of Line", false, false),
                        new Field("state", "one of OPEN, PAID", false, false),
                        new Field("notes", "map of true or false", true, false),
                        new Field("email", "text (email)", false, true),
                        new Field("paid", "one of Card, by the field kind", false, false),
                        new Field("later", "unknown", false, false));
    }
}
