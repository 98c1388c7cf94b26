package dev.tidings.internal.healing;

import dev.tidings.internal.store.ArchiveRecords.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A queue's question about one exchange. It names times by their age, because the two databases have different clocks.
 *
 * @param archive the only archive that must answer; null for all
 * @param version comes back in the answer. It changes with the starts of the queue
 * @param positions by archive and pattern
 * @param wanted the ids of the listed messages whose bodies the answer must have
 */
record Ask(
        Source source,
        @Nullable UUID archive,
        int version,
        boolean keepsOrder,
        List<Claim> claims,
        Map<UUID, Map<String, Instant>> positions,
        List<String> wanted) {

    /** A {@code Start}, by the ages of its times. */
    record Claim(
            String pattern,
            Duration since,
            Duration eventsSince,
            @Nullable Duration historyAfter) {}

    /** @param asker the routing key for the answers */
    record Batch(String asker, List<Ask> asks) {

        byte[] bytes() {
            return new WireWriter()
                    .text(asker)
                    .list(asks, (out, ask) -> ask.writeTo(out))
                    .toBytes();
        }

        /** @throws IllegalArgumentException if the bytes are no asks */
        static Batch in(byte[] bytes) {
            return WireReader.read(bytes, in -> new Batch(in.text(), in.list(Ask::readFrom)));
        }
    }

    private void writeTo(WireWriter out) {
        out.source(source).optional(archive, WireWriter::uuid).number(version).flag(keepsOrder);
        out.list(
                claims,
                (to, claim) -> to.text(claim.pattern())
                        .duration(claim.since())
                        .duration(claim.eventsSince())
                        .optional(claim.historyAfter(), WireWriter::duration));
        out.list(positions.entrySet(), (to, each) -> to.uuid(each.getKey()).positions(each.getValue()));
        out.list(wanted, WireWriter::text);
    }

    private static Ask readFrom(WireReader in) {
        return new Ask(
                in.source(),
                in.optional(WireReader::uuid),
                (int) in.number(),
                in.flag(),
                in.list(from ->
                        new Claim(from.text(), from.duration(), from.duration(), from.optional(WireReader::duration))),
                in.map(WireReader::uuid, WireReader::positions),
                in.list(WireReader::text));
    }
}
