package dev.tidings.operations.contract;

import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The contract with which subscribers of one service read a type.
 *
 * @param contract as in a contract's file; null if the subscriber could not describe the type, or the text is unreadable
 */
public record AnnouncedContract(
        String service,
        List<String> queues,
        String version,
        @Nullable JsonNode contract) {

    /** The limits keep a page small, whatever the table holds. */
    private static final String OF_TYPE = """
        select array_agg(distinct queue), version, case when octet_length(contract) <= 262144 then contract else '' end
          from {schema}.announcement where type = ? group by version, contract order by version desc, 1 limit 20""";

    public static List<AnnouncedContract> of(String type, Service service) throws SQLException {
        return service.query(
                OF_TYPE,
                row -> new AnnouncedContract(
                        service.name(),
                        List.of((String[]) row.getArray(1).getArray()),
                        row.getString(2),
                        parsed(row.getString(3))),
                type);
    }

    private static @Nullable JsonNode parsed(String text) {
        try {
            var tree = JsonMapper.shared().readTree(text);
            return tree.path("data").isObject() ? tree : null;
        } catch (JacksonException e) {
            return null;
        }
    }

    /** Returns the field by which messages are ordered; empty if there is none. */
    public String subject() {
        return contract == null ? "" : contract.path("subject").asString("");
    }

    /** Returns the record of the message first, then the records within it. */
    public List<Structure> structures() {
        return contract == null ? List.of() : Structure.allOf(contract.path("data"));
    }

    public ObjectNode json() {
        var node = JsonNodeFactory.instance.objectNode().put("service", service);
        queues.forEach(node.putArray("queues")::add);
        return node.put("version", version).set("contract", contract == null ? node.nullNode() : contract);
    }
}
