package dev.tidings.benchmarks.contender.kafka;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/**
 * The event of the consumers on Kafka.
 *
 * @param number counts the events of a key, from 0
 * @param filler extends the body to {@code Load.BODY_BYTES}
 */
@EventType("bench.numbered")
public record Numbered(@Subject UUID key, int number, String filler) {

    /** So few that handlers without an order would often have the same key at the same time. */
    public static final int KEYS = 100;

    private static final String FILLER = "x".repeat(588);

    static Numbered of(int key, int number) {
        return new Numbered(new UUID(0, key), number, FILLER);
    }

    /** Reads the data of a CloudEvent, and skips its attributes. */
    static Numbered read(byte[] body) {
        return JsonMapper.shared().readValue(body, Body.class).data();
    }

    int keyIndex() {
        return (int) key.getLeastSignificantBits();
    }

    record Body(Numbered data) {}
}
