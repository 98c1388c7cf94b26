package dev.tidings.json.internal.values;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DatabindException;

/** A value that no message may have. The fault is in the data, not in its class. */
public final class InvalidDataException extends DatabindException {

    private static final long serialVersionUID = 1;

    /** @param fault completes a sentence that begins with the path of the value */
    InvalidDataException(JsonGenerator json, String fault) {
        super(json, fault);
    }

    /** @param fault as above; it must not quote the value */
    InvalidDataException(JsonParser parser, String fault) {
        super(parser, fault);
    }
}
