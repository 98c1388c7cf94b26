package dev.tidings.internal.healing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.internal.store.ArchiveRecords.Source;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link WireWriter} has written. It never allocates more than the input justifies. */
final class WireReader {

    private final ByteBuffer in;

    private WireReader(byte[] bytes) {
        this.in = ByteBuffer.wrap(bytes);
    }

    /** @throws IllegalArgumentException if the bytes are cut, or have another format */
    static <T> T read(byte[] bytes, Function<WireReader, T> whole) {
        try {
            var reader = new WireReader(bytes);
            if (reader.in.get() != WireWriter.FORMAT) throw new IllegalArgumentException("it has another format");
            return whole.apply(reader);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("it is cut", e);
        }
    }

    boolean flag() {
        return in.get() != 0;
    }

    long number() {
        return in.getLong();
    }

    private int count() {
        int count = in.getInt();
        if (count < 0 || count > in.remaining()) throw new BufferUnderflowException();
        return count;
    }

    byte[] bytes() {
        var bytes = new byte[count()];
        in.get(bytes);
        return bytes;
    }

    String text() {
        return new String(bytes(), UTF_8);
    }

    Instant time() {
        return Instant.EPOCH.plus(number(), ChronoUnit.MICROS);
    }

    Duration duration() {
        return Duration.ofMillis(number());
    }

    UUID uuid() {
        return new UUID(number(), number());
    }

    Source source() {
        return new Source(text(), text());
    }

    Map<String, Instant> positions() {
        return map(WireReader::text, WireReader::time);
    }

    <T> @Nullable T optional(Function<WireReader, T> read) {
        return flag() ? read.apply(this) : null;
    }

    <T> List<T> list(Function<WireReader, T> read) {
        var values = new ArrayList<T>();
        for (int left = count(); left > 0; left--) values.add(read.apply(this));
        return values;
    }

    <K, V> Map<K, V> map(Function<WireReader, K> key, Function<WireReader, V> value) {
        var values = new LinkedHashMap<K, V>();
        for (int left = count(); left > 0; left--) values.put(key.apply(this), value.apply(this));
        return values;
    }
}
