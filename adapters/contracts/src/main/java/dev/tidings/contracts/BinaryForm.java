package dev.tidings.contracts;

import dev.tidings.spi.MessageType;
import java.util.List;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The binary mode of a type in its contract: a keyword of the schema that holds the declared headers. Tidings reads
 * both modes, so a change concerns only other programs.
 */
final class BinaryForm {

    private static final String KEYWORD = "x-binary-mode";

    private static final String SHORT_FORM = "x-short-form";
    private static final String CODEC = "x-codec";

    private BinaryForm() {}

    static ObjectNode addedTo(ObjectNode schema, MessageType type) {
        if (type.isShortForm()) schema.put(SHORT_FORM, true);
        if (type.codec() != null) schema.put(CODEC, true);
        if (!type.isBinary()) return schema;
        var headers = schema.putObject(KEYWORD);
        new TreeMap<>(type.headers()).forEach(headers::put);
        return schema;
    }

    /** Returns a missing node for structured mode. */
    static JsonNode headersOf(Contract contract) {
        return contract.data().path(KEYWORD);
    }

    static boolean isShort(Contract contract) {
        return contract.data().has(SHORT_FORM);
    }

    static boolean hasCodec(Contract contract) {
        return contract.data().has(CODEC);
    }

    static void compare(Contract before, Contract now, List<String> warnings) {
        if (isShort(before) != isShort(now))
            warnings.add((isShort(before) ? "it no longer goes out" : "it now goes out")
                    + " in the short form: programs without Tidings get another body");
        var old = headersOf(before);
        var current = headersOf(now);
        if (old.isObject() != current.isObject()) {
            warnings.add((old.isObject() ? "it no longer goes out" : "it now goes out")
                    + " in binary mode: programs without Tidings get another body");
            return;
        }
        for (var header : old.properties())
            if (!header.getValue().equals(current.path(header.getKey())))
                warnings.add("its header " + header.getKey() + " is no longer "
                        + header.getValue().asString() + ": programs without Tidings may need it");
    }
}
