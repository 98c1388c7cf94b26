package dev.tidings.torture.proxy;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Splits a stream into pieces that can be dropped without damage to the rest. */
public enum Protocol {
    /** AMQP 0-9-1: the client's header, then frames in both directions. */
    AMQP {
        private static final int HEADER = 8;
        private static final int FRAME_START = 7;

        @Override
        byte[] next(DataInputStream in, Direction direction, boolean first) throws IOException {
            if (first && direction == Direction.TO_SERVER) return in.readNBytes(HEADER);
            var start = in.readNBytes(FRAME_START);
            if (start.length < FRAME_START) throw new EOFException();
            return with(start, in, int32(start, 3) + 1); // plus the octet that ends a frame
        }
    },
    /** PostgreSQL without TLS. Splits only the messages of the server. */
    POSTGRES {
        private static final int MESSAGE_START = 5;
        private static final int CHUNK = 16_384;

        @Override
        byte[] next(DataInputStream in, Direction direction, boolean first) throws IOException {
            if (direction == Direction.TO_SERVER) {
                var chunk = new byte[CHUNK];
                int read = in.read(chunk);
                if (read < 0) throw new EOFException();
                return Arrays.copyOf(chunk, read);
            }
            if (first && refusesTls(in)) return in.readNBytes(1);
            var start = in.readNBytes(MESSAGE_START);
            if (start.length < MESSAGE_START) throw new EOFException();
            return with(start, in, int32(start, 1) - 4);
        }

        // The driver asks for TLS by default. The refusal is a single byte.
        private boolean refusesTls(DataInputStream in) throws IOException {
            in.mark(1);
            boolean refuses = in.read() == 'N';
            in.reset();
            return refuses;
        }
    },
    /** Kafka without TLS: each request and each response begins with its length. */
    KAFKA {
        @Override
        byte[] next(DataInputStream in, Direction direction, boolean first) throws IOException {
            var start = in.readNBytes(Integer.BYTES);
            if (start.length < Integer.BYTES) throw new EOFException();
            return with(start, in, int32(start, 0));
        }
    };

    /** @throws EOFException at the end of the stream */
    abstract byte[] next(DataInputStream in, Direction direction, boolean first) throws IOException;

    private static byte[] with(byte[] start, DataInputStream in, int more) throws IOException {
        var all = Arrays.copyOf(start, start.length + more);
        in.readFully(all, start.length, more);
        return all;
    }

    private static int int32(byte[] bytes, int at) {
        return ByteBuffer.wrap(bytes).getInt(at);
    }
}
