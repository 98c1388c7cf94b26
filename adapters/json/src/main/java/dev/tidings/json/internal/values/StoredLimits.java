package dev.tidings.json.internal.values;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * The limits for data in a database. The writer keeps those of the application's mapper, with which each release reads.
 * The reader accepts more, because an event that is stored must stay readable. Immutable.
 */
public final class StoredLimits {

    /** Creates parsers that limit only the depth, which protects the stack. */
    public static final JsonFactory WIDE = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(1000)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(1 << 20)
                    .build())
            .build();

    private final JsonMapper mapper;

    /** No text up to this length can break a limit that the writer has not checked already. */
    private final long surelyWithin;

    public StoredLimits(JsonMapper mapper) {
        this.mapper = mapper;
        var reading = mapper.tokenStreamFactory().streamReadConstraints();
        var writing = mapper.tokenStreamFactory().streamWriteConstraints();
        long shortest = Math.min(reading.getMaxNameLength(), reading.getMaxStringLength());
        if (reading.hasMaxDocumentLength()) shortest = Math.min(shortest, reading.getMaxDocumentLength());
        if (reading.hasMaxTokenCount()) shortest = Math.min(shortest, reading.getMaxTokenCount());
        if (reading.getMaxNumberLength() < LongNumbers.MOST_DIGITS)
            shortest = Math.min(shortest, reading.getMaxNumberLength());
        if (reading.getMaxNestingDepth() < writing.getMaxNestingDepth())
            shortest = Math.min(shortest, reading.getMaxNestingDepth());
        this.surelyWithin = shortest;
    }

    /** @throws IllegalArgumentException if the mapper would not read the text */
    public void require(String text, Class<?> dataClass) {
        if (text.length() <= surelyWithin) return;
        try (var parser = mapper.createParser(text)) {
            try {
                var hasLongText = text.length() > parser.streamReadConstraints().getMaxStringLength();
                while (parser.nextToken() != null) if (hasLongText) parser.finishToken();
            } catch (StreamConstraintsException e) {
                throw new IllegalArgumentException(dataClass.getSimpleName() + ": "
                        + Refusals.containerOf(parser.streamReadContext()) + " has more than a reader accepts: "
                        + e.getOriginalMessage() + ". Store less");
            }
        }
    }
}
