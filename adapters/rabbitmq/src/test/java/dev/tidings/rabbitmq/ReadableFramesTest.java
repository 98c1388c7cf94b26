package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code DeepHeadersTest} shows the replaced headers on a real broker. */
class ReadableFramesTest {

    private static final byte[] HEADER = frame(AMQP.FRAME_HEADER, 14);

    @Test
    void ordinary_frames_pass_unchanged_although_they_arrive_byte_by_byte() throws IOException {
        var bytes = ByteBuffer.allocate(4 * 8 + 5 + 14 + 20_000)
                .put(frame(AMQP.FRAME_METHOD, 5))
                .put(HEADER)
                .put(frame(AMQP.FRAME_BODY, 20_000))
                .put(frame(AMQP.FRAME_HEARTBEAT, 0))
                .array();

        assertThat(new ReadableFrames(new Trickle(bytes, -1)).readAllBytes()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"AMQP\0\0\11\1", "HTTP/1.1 400 Bad Request", "?"})
    void the_answer_of_another_protocol_reaches_the_client(String answer) throws IOException {
        var bytes = answer.getBytes(US_ASCII);

        assertThat(new ReadableFrames(new ByteArrayInputStream(bytes)).readAllBytes())
                .isEqualTo(bytes);
    }

    @Test
    void reading_continues_after_a_timeout_between_frames() throws IOException {
        var frames = new ReadableFrames(new Trickle(HEADER, 0));

        assertThatThrownBy(frames::read).isInstanceOf(SocketTimeoutException.class);
        assertThat(frames.readAllBytes()).isEqualTo(HEADER);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 21})
    void a_timeout_within_a_frame_ends_the_connection(int position) {
        var frames = new ReadableFrames(new Trickle(HEADER, position));

        assertThatThrownBy(frames::read).isExactlyInstanceOf(IOException.class);
    }

    @Test
    void a_header_that_breaks_off_ends_the_connection() {
        var frames = new ReadableFrames(new ByteArrayInputStream(Arrays.copyOf(HEADER, 10)));

        assertThatThrownBy(frames::read).isInstanceOf(EOFException.class);
    }

    private static byte[] frame(int type, int size) {
        return ByteBuffer.allocate(size + 8)
                .put((byte) type)
                .putShort((short) 40_000)
                .putInt(size)
                .put(new byte[size])
                .put((byte) AMQP.FRAME_END)
                .array();
    }

    /** Gives one byte at each call, and times out once at a position. */
    private static final class Trickle extends InputStream {

        private final byte[] bytes;
        private int timeoutAt;
        private int position;

        Trickle(byte[] bytes, int timeoutAt) {
            this.bytes = bytes;
            this.timeoutAt = timeoutAt;
        }

        @Override
        public int read() throws IOException {
            if (position == timeoutAt) {
                timeoutAt = -1;
                throw new SocketTimeoutException();
            }
            return position < bytes.length ? Byte.toUnsignedInt(bytes[position++]) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int value = read();
            if (value < 0) return -1;
            target[offset] = (byte) value;
            return 1;
        }
    }
}
