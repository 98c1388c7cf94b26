package dev.tidings.kafka.internal.client;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a group in a partition: the committed offset, and what its metadata says about later records.
 *
 * @param offset all records below it are settled
 * @param mark no record at or above it was delivered. Kafka has no flag for a redelivery; this replaces it
 * @param settled above the offset, in ascending order
 */
public record Checkpoint(long offset, long mark, List<Range> settled) {
    private static final String FORMAT = "tidings1";

    /** Servers take 4,096 bytes by default. Records of ranges that do not fit are delivered again. */
    private static final int LONGEST_METADATA = 3_000;

    /** Offsets from one up to before the other. */
    public record Range(long from, long to) {}

    /** The topic and the offset for which a commit was made. A mirror translates the offset, and copies the metadata. */
    public record Origin(String topicId, String offset) {

        /** Returns null for the commit of another program or a person. */
        public static @Nullable Origin of(OffsetAndMetadata committed) {
            var words = committed.metadata().split(" ", 4);
            return words.length == 4 && isOwn(committed) ? new Origin(words[1], words[2]) : null;
        }
    }

    public static Checkpoint at(long offset) {
        return new Checkpoint(offset, offset, List.of());
    }

    /** Returns a checkpoint from which a group gets all records that either has not settled. */
    public Checkpoint merge(Checkpoint other) {
        return equals(other)
                ? this
                : new Checkpoint(Math.min(offset, other.offset), Math.max(mark, other.mark), List.of());
    }

    public static boolean isOwn(OffsetAndMetadata committed) {
        return committed.metadata().startsWith(FORMAT + " ");
    }

    /** Writes the format, the topic's id, the offset, the mark, and then the distances between the ranges' bounds. */
    public OffsetAndMetadata toCommit(Topic topic) {
        var text = new StringBuilder(FORMAT + " " + topic.id() + " " + offset + " " + mark);
        long last = offset;
        for (var range : settled) {
            if (text.length() > LONGEST_METADATA) break;
            text.append(' ').append(range.from() - last).append(' ').append(range.to() - range.from());
            last = range.to();
        }
        return new OffsetAndMetadata(offset, text.toString());
    }

    /** Returns null if nothing is committed for this topic. Of another program's commit, only the offset counts. */
    public static @Nullable Checkpoint of(@Nullable OffsetAndMetadata committed, Topic topic) {
        if (committed == null) return null;
        long offset = committed.offset();
        var words = committed.metadata().split(" ", -1);
        if (words.length < 4 || !words[0].equals(FORMAT) || !words[2].equals(Long.toString(offset))) return at(offset);
        if (!words[1].equals(topic.id())) return null;
        try {
            var settled = new ArrayList<Range>();
            long last = offset;
            for (int i = 4; i + 1 < words.length; i += 2) {
                long from = last + Long.parseUnsignedLong(words[i]);
                last = from + Long.parseUnsignedLong(words[i + 1]);
                settled.add(new Range(from, last));
            }
            return new Checkpoint(offset, Long.parseLong(words[3]), settled);
        } catch (NumberFormatException e) {
            return at(offset);
        }
    }
}
