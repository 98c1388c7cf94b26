package dev.tidings.benchmarks.contender;

import java.io.NotSerializableException;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import tools.jackson.databind.json.JsonMapper;

/** Serializes events as JSON. Pekko creates it through {@code pekko.conf}. */
public final class PekkoJson extends SerializerWithStringManifest {

    private static final int IDENTIFIER = 4711;

    private final JsonMapper json = JsonMapper.shared();

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object event) {
        return event.getClass().getSimpleName();
    }

    @Override
    public byte[] toBinary(Object event) {
        return json.writeValueAsBytes(event);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        return switch (manifest) {
            case "Measured" -> json.readValue(bytes, Measured.class);
            case "Passed" -> json.readValue(bytes, Passed.class);
            default -> throw new NotSerializableException(manifest);
        };
    }
}
