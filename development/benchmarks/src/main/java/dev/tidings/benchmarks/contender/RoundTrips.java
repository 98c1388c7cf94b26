package dev.tidings.benchmarks.contender;

import dev.tidings.benchmarks.report.Measurement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Counts the round trips through the database's proxy. Thread-safe.
 *
 * <p>The count lives in a mapped file, so that a worker can read it at the very start and end of its measurement.
 */
public final class RoundTrips implements AutoCloseable {
    /** Names the file while a counter is open. Workers inherit it. */
    private static final String PROPERTY = "bench.round-trips";

    private static final VarHandle LONG = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final Path file;
    private final ByteBuffer count;

    public RoundTrips() throws IOException {
        file = Files.createTempFile("tidings-bench-", ".count");
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            count = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        }
        System.setProperty(PROPERTY, file.toString());
    }

    public void add() {
        LONG.getAndAdd(count, 0, 1L);
    }

    /** Returns the count in any process; {@link Measurement#UNKNOWN} if no counter is open. */
    public static long soFar() {
        var name = System.getProperty(PROPERTY);
        if (name == null) return Measurement.UNKNOWN;
        try (var channel = FileChannel.open(Path.of(name))) {
            return (long) LONG.getVolatile(channel.map(FileChannel.MapMode.READ_ONLY, 0, Long.BYTES), 0);
        } catch (IOException e) {
            return Measurement.UNKNOWN; // the counter was closed
        }
    }

    @Override
    public void close() {
        System.clearProperty(PROPERTY);
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
