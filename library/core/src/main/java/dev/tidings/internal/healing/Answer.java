package dev.tidings.internal.healing;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.store.ArchiveRecords.Identity;
import dev.tidings.internal.store.ArchiveRecords.Line;
import dev.tidings.internal.store.ArchiveRecords.Source;
import dev.tidings.spi.OutgoingMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One archive's answer to an {@link Ask}. Its times are those of the publisher's database.
 *
 * @param asked the positions of the ask. The answer counts only if the cursor still has them
 * @param later the newer messages of the subjects of those bodies
 */
record Answer(
        Source source,
        int version,
        Map<String, Instant> asked,
        Origin origin,
        Listing listing,
        Past past,
        List<Body> bodies,
        List<Entry> later) {

    /**
     * @param lead how far the ask has said that this clock is ahead
     * @param begins the archive has each message of the exchange from this position on
     */
    record Origin(UUID archive, List<String> publishers, Instant now, Duration lead, Instant begins) {}

    /**
     * @param from by pattern, the position after which the list begins
     * @param until the list has each owed message up to this position
     * @param skipped the earlier messages that a new binding does not get
     */
    record Listing(Map<String, Instant> from, Instant until, boolean hasMore, List<Entry> entries, long skipped) {}

    /**
     * What the publisher's note says about the queue.
     *
     * @param stepBack how far the queue asks from before its highest position
     * @param passedBeyond the messages after this list that the queue had passed
     */
    record Past(Instant highest, Duration stepBack, long passedBeyond) {}

    /**
     * @param wasPassed whether the queue's cursor has been beyond it
     * @param isOvertaken whether a newer event of its route is known to have reached a queue
     */
    record Entry(
            Identity message,
            Instant position,
            Instant createdAt,
            boolean wasPassed,
            boolean isOvertaken,
            @Nullable Line line) {

        private void writeTo(WireWriter out) {
            out.text(message.source()).text(message.id()).text(message.type()).time(message.time());
            out.time(position).time(createdAt).flag(wasPassed).flag(isOvertaken);
            out.optional(line, (to, each) -> to.text(each.subject()).flag(each.isLinked()));
        }

        private static Entry readFrom(WireReader in) {
            return new Entry(
                    new Identity(in.text(), in.text(), in.text(), in.time()),
                    in.time(),
                    in.time(),
                    in.flag(),
                    in.flag(),
                    in.optional(from -> new Line(from.text(), from.flag())));
        }
    }

    /** @param content null if the body is erased, was not kept, or cannot travel */
    record Body(String id, String routingKey, @Nullable Content content) {}

    @SuppressWarnings("ArrayRecordComponent") // the body goes from the archive to the store untouched
    record Content(String mediaType, String correlationId, Map<String, String> headers, byte[] bytes) {

        static Content of(OutgoingMessage message) {
            var properties = message.properties();
            var headers = new TreeMap<String, String>();
            properties.headers().forEach((name, value) -> headers.put(name, value.toString()));
            return new Content(
                    requireNonNullElse(properties.contentType(), ""),
                    requireNonNullElse(properties.correlationId(), ""),
                    headers,
                    message.body());
        }

        private void writeTo(WireWriter out) {
            out.text(mediaType).text(correlationId);
            out.list(headers.entrySet(), (to, each) -> to.text(each.getKey()).text(each.getValue()));
            out.bytes(bytes);
        }

        private static Content readFrom(WireReader in) {
            return new Content(in.text(), in.text(), in.map(WireReader::text, WireReader::text), in.bytes());
        }
    }

    Answer with(List<Body> others) {
        return new Answer(source, version, asked, origin, listing, past, others, later);
    }

    byte[] bytes() {
        var out = new WireWriter().source(source).number(version).positions(asked);
        out.uuid(origin.archive()).list(origin.publishers(), WireWriter::text);
        out.time(origin.now()).duration(origin.lead()).time(origin.begins());
        out.positions(listing.from()).time(listing.until()).flag(listing.hasMore());
        out.list(listing.entries(), (to, each) -> each.writeTo(to)).number(listing.skipped());
        out.time(past.highest()).duration(past.stepBack()).number(past.passedBeyond());
        out.list(
                bodies,
                (to, body) -> to.text(body.id())
                        .text(body.routingKey())
                        .optional(body.content(), (rest, content) -> content.writeTo(rest)));
        return out.list(later, (to, each) -> each.writeTo(to)).toBytes();
    }

    /** @throws IllegalArgumentException if the bytes are no answer */
    static Answer in(byte[] bytes) {
        return WireReader.read(
                bytes,
                in -> new Answer(
                        in.source(),
                        (int) in.number(),
                        in.positions(),
                        new Origin(in.uuid(), in.list(WireReader::text), in.time(), in.duration(), in.time()),
                        new Listing(in.positions(), in.time(), in.flag(), in.list(Entry::readFrom), in.number()),
                        new Past(in.time(), in.duration(), in.number()),
                        in.list(from -> new Body(from.text(), from.text(), from.optional(Content::readFrom))),
                        in.list(Entry::readFrom)));
    }
}
