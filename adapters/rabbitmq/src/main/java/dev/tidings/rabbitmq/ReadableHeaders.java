package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.SocketFrameHandler;
import java.io.IOException;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * The client's socket. It replaces headers that the client {@linkplain HeaderFrame cannot read}, skips
 * {@link OversizedBodies}, and does not gather writes.
 */
class ReadableHeaders extends SocketFrameHandler implements Gathering {

    private final Socket socket;
    private final OversizedBodies oversized = new OversizedBodies();

    /** Works with each tested version of the client. */
    ReadableHeaders(Socket socket) throws IOException {
        super(socket);
        this.socket = socket;
    }

    /** @param firstFrameMax limit until client and broker have agreed on one; needs version 5.37 of the client */
    ReadableHeaders(Socket socket, int firstFrameMax) throws IOException {
        super(socket, null, firstFrameMax);
        this.socket = socket;
    }

    /** Returns null if no frame comes within the socket's timeout. */
    @Override
    public @Nullable Frame readFrame() throws IOException {
        while (true) {
            var frame = super.readFrame();
            if (frame == null) return null;
            int type = FrameParts.typeOf(frame);
            int channel = FrameParts.channelOf(frame);
            if (type == AMQP.FRAME_HEADER) return readable(frame, channel);
            if (type != AMQP.FRAME_BODY || !oversized.skips(channel)) return frame;
            var standIn = oversized.skip(channel, frame.getPayload().length);
            if (standIn != null) return new Frame(AMQP.FRAME_BODY, channel, standIn);
        }
    }

    private Frame readable(Frame header, int channel) {
        var shortened = oversized.header(channel, header.getPayload());
        var readable = HeaderFrame.readable(shortened == null ? header.getPayload() : shortened);
        var payload = readable == null ? shortened : readable;
        return payload == null ? header : new Frame(AMQP.FRAME_HEADER, channel, payload);
    }

    @Override
    public void gather() {}

    @Override
    public void release() throws IOException {}

    @Override
    public void cut() {
        new PlainSocket(socket).cut();
    }
}
