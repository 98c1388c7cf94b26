package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.MalformedFrameException;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class GatheredWritesTest {

    @Test
    void a_frame_far_above_the_agreed_size_is_refused() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
            var frames = new GatheredWrites(socket);
            frames.setFrameMax(4_096);
            try (var broker = new DataOutputStream(server.accept().getOutputStream())) {
                broker.writeByte(AMQP.FRAME_HEADER);
                broker.writeShort(1);
                broker.writeInt(2 << 20);
            }

            assertThatThrownBy(frames::readFrame).isInstanceOf(MalformedFrameException.class);
        }
    }
}
