package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.AMQImpl;
import dev.tidings.MessageProperties;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The client writes the frames of these tests, and reads the repaired ones. */
class HeaderFrameTest {

    private static final List<Object> EACH_TYPE =
            List.of(true, (byte) 1, (short) 2, 3, 4L, 5f, 6d, BigDecimal.TEN, Instant.EPOCH, "", "text");

    @Test
    void a_frame_that_the_client_can_read_stays() throws IOException {
        assertThat(HeaderFrame.readable(payload(Map.of()))).isNull();
        assertThat(HeaderFrame.readable(payload(Map.of("all", EACH_TYPE, "deep", nested(32)))))
                .isNull();
    }

    @Test
    void only_the_headers_that_nest_too_deeply_change() throws IOException {
        var sent =
                Map.of("a", EACH_TYPE, "b", nested(33), "c", Map.of("d", 1), "e", List.of(nested(40), 1), "f", "last");
        var expected = new HashMap<>(sent);
        expected.put("b", HeaderFrame.INSTEAD);
        expected.put("e", HeaderFrame.INSTEAD);

        assertThat(repaired(payload(sent))).isEqualTo(properties(expected));
    }

    @Test
    void a_header_of_an_unknown_type_is_replaced() throws IOException {
        var payload = payload(Map.of("odd", 7L));
        payload[after("odd", payload)] = '?';

        assertThat(repaired(payload)).isEqualTo(properties(Map.of("odd", HeaderFrame.INSTEAD)));
    }

    @Test
    void a_broken_frame_is_left_to_the_client() throws IOException {
        var payload = payload(Map.of("name", "value"));
        for (int length = 0; length < payload.length; length++)
            assertThat(HeaderFrame.readable(Arrays.copyOf(payload, length))).isNull();

        ByteBuffer.wrap(payload).putInt(after("name", payload) + 1, -10); // would lead back to the name
        assertThat(HeaderFrame.readable(payload)).isNull();
    }

    @Test
    void a_table_with_a_wrong_length_is_left_to_the_client() throws IOException {
        var payload = payload(Map.of("deep", nested(33)));
        int lengthAt = after("gzip", payload);

        for (int length : new int[] {1, 20, payload.length, Integer.MAX_VALUE, -1}) {
            ByteBuffer.wrap(payload).putInt(lengthAt, length);
            assertThat(HeaderFrame.readable(payload)).as("length %d", length).isNull();
        }
    }

    @Test
    void headers_are_found_without_a_content_type() throws IOException {
        var bare = Properties.outgoing(MessageProperties.none().headers(Map.of("deep", nested(33))));

        assertThat(repaired(bare.toFrame(1, 0).getPayload()).headers()).isEqualTo(Map.of("deep", HeaderFrame.INSTEAD));
    }

    private static int after(String name, byte[] payload) {
        return new String(payload, StandardCharsets.ISO_8859_1).indexOf(name) + name.length();
    }

    private static Object nested(int levels) {
        return levels == 0 ? "innermost" : Map.of("in", nested(levels - 1));
    }

    private static MessageProperties properties(Map<String, Object> headers) {
        return new MessageProperties("text/plain", "gzip", "m-1", null, null, null, null, null, headers);
    }

    private static byte[] payload(Map<String, Object> headers) throws IOException {
        return Properties.outgoing(properties(headers)).toFrame(1, 0).getPayload();
    }

    private static MessageProperties repaired(byte[] payload) throws IOException {
        var frame = new DataInputStream(new ByteArrayInputStream(HeaderFrame.readable(payload)));
        var read = (BasicProperties) AMQImpl.readContentHeaderFrom(frame);
        assertThat(frame).isEmpty();
        return Properties.incoming(read);
    }
}
