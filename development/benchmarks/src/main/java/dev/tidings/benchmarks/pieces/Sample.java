package dev.tidings.benchmarks.pieces;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.benchmarks.contender.Measured;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat.Encoded;
import java.net.URI;
import java.time.Instant;
import java.util.UUID;

/** The event of all pieces. Its body has the same size as in the scenarios. */
final class Sample {

    static final String QUEUE = "bench.queue";
    static final String SOURCE = "urn:tidings:benchmarks";

    private static final int BODY_BYTES = 1024;
    private static final UUID ORDER = UUID.fromString("018f5a3e-0000-7000-8000-000000000000");

    private Sample() {}

    static Measured event() {
        return new Measured(ORDER, 1, "x".repeat(BODY_BYTES - encoded("").body().length));
    }

    static Message<Measured> message() {
        return message(event());
    }

    /** Returns the event as the broker delivers it. */
    static IncomingMessage incoming() {
        var encoded = CloudEventsJson.format().encode(message());
        return new IncomingMessage(
                QUEUE,
                "bench.events",
                "bench.measured",
                MessageProperties.none().contentType(encoded.contentType()),
                encoded.body());
    }

    private static Encoded encoded(String filler) {
        return CloudEventsJson.format().encode(message(new Measured(ORDER, 1, filler)));
    }

    private static Message<Measured> message(Measured event) {
        return Message.builder("018f5a3e-0000-7000-8000-000000000001", URI.create(SOURCE), "bench.measured", event)
                .time(Instant.parse("2026-01-01T00:00:00.123456Z"))
                .subject(ORDER.toString())
                .dataschema(URI.create("urn:tidings:schema:bench.measured:1.0.0"))
                .build();
    }
}
