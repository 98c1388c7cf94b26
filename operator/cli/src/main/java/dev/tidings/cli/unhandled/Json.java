package dev.tidings.cli.unhandled;

import dev.tidings.cli.text.JsonText;
import tools.jackson.databind.node.ObjectNode;

/** The result of a changing verb as JSON. */
final class Json {

    private Json() {}

    static ObjectNode result(String name, long count) {
        return JsonText.object().put(name, count);
    }
}
