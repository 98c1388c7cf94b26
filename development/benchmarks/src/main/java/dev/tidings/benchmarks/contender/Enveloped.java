package dev.tidings.benchmarks.contender;

import java.time.Instant;
import java.util.UUID;

/** A {@link Measured} in its envelope, for libraries that do not add one. */
record Enveloped(
        String specversion,
        String id,
        String source,
        String type,
        Instant time,
        String subject,
        String datacontenttype,
        String dataschema,
        String correlationid,
        Measured data) {

    static Enveloped of(long sentAt) {
        var id = UUID.randomUUID().toString();
        var data = TidingsContender.event(sentAt);
        return new Enveloped(
                "1.0",
                id,
                "urn:tidings:benchmarks",
                Load.ROUTING_KEY,
                Instant.now(),
                data.orderId().toString(),
                "application/json",
                "urn:tidings:schema:bench.measured:1.0.0",
                id,
                data);
    }
}
