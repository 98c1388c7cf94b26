package dev.tidings.contracts;

import dev.tidings.spi.MessageType;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The further exchanges of an event in its contract. They are a keyword of the schema, so that older seals stay valid. */
final class OtherExchanges {

    private static final String KEYWORD = "x-other-exchanges";

    private OtherExchanges() {}

    static ObjectNode addedTo(ObjectNode schema, MessageType type) {
        if (type.exchanges().size() > 1)
            type.exchanges().stream().skip(1).sorted().forEach(schema.putArray(KEYWORD)::add);
        return schema;
    }

    static List<String> of(Contract contract) {
        return contract.data()
                .path(KEYWORD)
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }
}
