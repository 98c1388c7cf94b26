package dev.tidings.internal.healing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.internal.store.ArchiveRecords.Source;
import dev.tidings.internal.store.EventLink;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes an ask or an answer. A later release may add values at the end, and must change {@link #FORMAT} otherwise. */
final class WireWriter {

    static final byte FORMAT = 2;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    WireWriter() {
        out.write(FORMAT);
    }

    WireWriter flag(boolean value) {
        out.write(value ? 1 : 0);
        return this;
    }

    WireWriter number(long value) {
        out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
        return this;
    }

    private void count(int value) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
    }

    WireWriter bytes(byte[] value) {
        count(value.length);
        out.writeBytes(value);
        return this;
    }

    WireWriter text(String value) {
        return bytes(value.getBytes(UTF_8));
    }

    WireWriter time(Instant value) {
        return number(EventLink.stampOf(value));
    }

    WireWriter duration(Duration value) {
        return number(value.toMillis());
    }

    WireWriter uuid(UUID value) {
        return number(value.getMostSignificantBits()).number(value.getLeastSignificantBits());
    }

    WireWriter source(Source value) {
        return text(value.exchange()).text(value.queue());
    }

    WireWriter positions(Map<String, Instant> byPattern) {
        return list(byPattern.entrySet(), (to, each) -> to.text(each.getKey()).time(each.getValue()));
    }

    <T> WireWriter optional(@Nullable T value, BiConsumer<WireWriter, T> write) {
        flag(value != null);
        if (value != null) write.accept(this, value);
        return this;
    }

    <T> WireWriter list(Collection<T> values, BiConsumer<WireWriter, T> write) {
        count(values.size());
        for (var each : values) write.accept(this, each);
        return this;
    }

    byte[] toBytes() {
        return out.toByteArray();
    }
}
