package dev.tidings.internal.healing;

import dev.tidings.internal.store.ArchiveRecords.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A queue's question about one exchange. Its times are those of the queue's database.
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
        Clock clock,
        List<Claim> claims,
        Map<UUID, Map<String, Instant>> positions,
        List<String> wanted) {

    /** A {@code Start} that has begun. */
    record Claim(
            String pattern,
            Instant since,
            Instant eventsSince,
            @Nullable Instant historyAfter) {}

    /** @param leads by archive, how far its clock has proved to be ahead */
    record Clock(Instant sentAt, Map<UUID, Duration> leads) {

        Duration leadOf(UUID archive) {
            return leads.getOrDefault(archive, Duration.ZERO);
        }

        /** Returns what converts a time to that of an archive. A slow ask looks like a lead, so only a proven one counts. */
        Duration shiftTo(UUID archive, Instant receivedAt) {
            return Collections.min(List.of(leadOf(archive), Duration.between(sentAt, receivedAt)));
        }
    }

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
        out.time(clock.sentAt());
        out.list(clock.leads().entrySet(), (to, each) -> to.uuid(each.getKey()).duration(each.getValue()));
        out.list(
                claims,
                (to, claim) -> to.text(claim.pattern())
                        .time(claim.since())
                        .time(claim.eventsSince())
                        .optional(claim.historyAfter(), WireWriter::time));
        out.list(positions.entrySet(), (to, each) -> to.uuid(each.getKey()).positions(each.getValue()));
        out.list(wanted, WireWriter::text);
    }

    private static Ask readFrom(WireReader in) {
        return new Ask(
                in.source(),
                in.optional(WireReader::uuid),
                (int) in.number(),
                in.flag(),
                new Clock(in.time(), in.map(WireReader::uuid, WireReader::duration)),
                in.list(from -> new Claim(from.text(), from.time(), from.time(), from.optional(WireReader::time))),
                in.map(WireReader::uuid, WireReader::positions),
                in.list(WireReader::text));
    }
}
