package dev.tidings.benchmarks.contender;

import dev.tidings.benchmarks.service.Variant;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The state of a turn, in memory that the benchmark shares with its workers. So a publisher knows how far a subscriber
 * in another process is, without a message or a query that would cost something. Thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // all processes have the same enum
public final class SharedTurn implements AutoCloseable {

    /** {@code WorkerProcess} passes it on. */
    private static final String FILE = "bench.shared-turn";

    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private static final int EFFECTS = 0;
    private static final int VARIANT = Long.BYTES;
    private static final int UNTIMED = 2 * Long.BYTES;
    private static final int SIZE = 3 * Long.BYTES;

    private final Path file;
    private final ByteBuffer memory;

    private SharedTurn(Path file) throws IOException {
        this.file = file;
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            this.memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE);
        }
    }

    /** Creates the memory for the workers that start until it is closed. */
    public static SharedTurn create() throws IOException {
        var file = Files.createTempFile("tidings-bench-turn-", "");
        file.toFile().deleteOnExit();
        System.setProperty(FILE, file.toString());
        return new SharedTurn(file);
    }

    /** Returns the memory of the benchmark that started this worker. The worker does not close it. */
    static SharedTurn ofBenchmark() throws IOException {
        return new SharedTurn(Path.of(System.getProperty(FILE)));
    }

    /**
     * Begins a turn without effects.
     *
     * @param untimed number of its first effects whose latencies do not count
     */
    public void begin(Variant variant, long untimed) {
        LONGS.setVolatile(memory, VARIANT, (long) variant.ordinal());
        LONGS.setVolatile(memory, UNTIMED, untimed);
        LONGS.setVolatile(memory, EFFECTS, 0L);
    }

    Variant variant() {
        return Variant.values()[(int) read(VARIANT)];
    }

    boolean isTimed() {
        return effects() >= read(UNTIMED);
    }

    long effects() {
        return read(EFFECTS);
    }

    void addEffect() {
        LONGS.getAndAdd(memory, EFFECTS, 1L);
    }

    private long read(int position) {
        return (long) LONGS.getVolatile(memory, position);
    }

    @Override
    public void close() throws IOException {
        System.clearProperty(FILE);
        Files.deleteIfExists(file);
    }
}
