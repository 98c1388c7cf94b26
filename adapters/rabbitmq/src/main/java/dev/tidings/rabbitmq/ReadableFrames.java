package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * The bytes from the broker. It replaces headers that the client {@linkplain HeaderFrame cannot read}, and skips
 * {@link OversizedBodies}. Everything else passes unchanged, so the client reports what is malformed. Used by the thread
 * that reads the connection.
 */
final class ReadableFrames extends InputStream {

    /** Type, channel and size, before the payload of a frame. One byte follows the payload. */
    private static final int PREFIX = 7;

    static final int LONGEST_HEADER = Math.clamp(OversizedBodies.LONGEST, 0, Integer.MAX_VALUE / 2);

    private final DataInputStream in;
    private final OversizedBodies oversized = new OversizedBodies();

    /** The unread part of a frame that this stream has taken from the socket. */
    private ByteBuffer taken = ByteBuffer.allocate(0);

    /** The number of bytes that the client gets unchanged, before the next frame begins. */
    private long passing;

    ReadableFrames(InputStream socket) {
        this.in = new DataInputStream(new BufferedInputStream(socket));
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) return 0;
        while (passing == 0 && !taken.hasRemaining()) nextFrame();
        if (passing > 0) {
            int count = in.read(target, offset, (int) Math.min(length, passing));
            if (count > 0) passing -= count;
            return count;
        }
        int count = Math.min(length, taken.remaining());
        taken.get(target, offset, count);
        return count;
    }

    private void nextFrame() throws IOException {
        in.mark(PREFIX);
        int type = in.read(); // the client counts timeouts between frames, to notice missing heartbeats
        try {
            switch (type) {
                case AMQP.FRAME_METHOD, AMQP.FRAME_HEADER, AMQP.FRAME_BODY, AMQP.FRAME_HEARTBEAT ->
                    frame(type, in.readUnsignedShort(), Integer.toUnsignedLong(in.readInt()));
                default -> pass(Long.MAX_VALUE); // the end of the stream, or another protocol
            }
        } catch (SocketTimeoutException e) {
            // The client would take this for a pause between frames, and read on in the middle of this one.
            throw new IOException("the broker stopped sending within a frame", e);
        }
    }

    private void frame(int type, int channel, long size) throws IOException {
        if (type == AMQP.FRAME_HEADER && size <= LONGEST_HEADER) {
            var payload = in.readNBytes((int) size); // takes memory only for bytes that arrive
            if (payload.length < size) throw new EOFException();
            take(type, channel, readable(channel, payload), in.readByte());
        } else if (type == AMQP.FRAME_BODY && oversized.skips(channel)) {
            in.skipNBytes(size);
            byte end = in.readByte();
            var standIn = oversized.skip(channel, size);
            if (standIn != null) take(type, channel, standIn, end);
        } else {
            pass(PREFIX + size + 1);
        }
    }

    private byte[] readable(int channel, byte[] header) {
        var fitting = Objects.requireNonNullElse(oversized.header(channel, header), header);
        return Objects.requireNonNullElse(HeaderFrame.readable(fitting), fitting);
    }

    private void take(int type, int channel, byte[] payload, byte end) {
        taken = ByteBuffer.allocate(PREFIX + payload.length + 1)
                .put((byte) type)
                .putShort((short) channel)
                .putInt(payload.length)
                .put(payload)
                .put(end)
                .flip();
    }

    private void pass(long bytes) throws IOException {
        in.reset();
        passing = bytes;
    }
}
