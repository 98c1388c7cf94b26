package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.AMQImpl;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A target of {@code scripts/fuzz}. The input is the plan of a well-formed table: the repair replaces exactly those
 * headers that the client cannot read. No payload makes it throw: not the input itself, nor the table with a wrong byte.
 */
public final class HeaderFrameFuzzer {

    private static final String TYPES = "VbBtsuIifldTDSxFA";
    private static final int[] LENGTHS = {0, 1, 1, 1, 2, 2, 4, 4, 4, 8, 8, 8, 5};

    private final ByteBuffer plan;

    private HeaderFrameFuzzer(byte[] plan) {
        this.plan = ByteBuffer.wrap(plan);
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        survives(input);
        var fuzzer = new HeaderFrameFuzzer(input);
        int place = fuzzer.next();
        int damage = fuzzer.next();
        var payload = fuzzer.checkedPayload();
        payload[place % payload.length] = (byte) damage;
        survives(payload);
    }

    private static void survives(byte[] payload) {
        var repaired = HeaderFrame.readable(payload);
        if (repaired != null) assertThat(repaired).startsWith(Arrays.copyOf(payload, 14));
    }

    /** Returns the planned payload, after checking its repair. */
    private byte[] checkedPayload() throws IOException {
        var sent = new ByteArrayOutputStream();
        var expected = new ByteArrayOutputStream();
        var instead = sized('S', HeaderFrame.INSTEAD.getBytes(UTF_8));
        while (plan.hasRemaining()) {
            var name = name();
            var value = value(0);
            sent.writeBytes(joined(name, value));
            expected.writeBytes(joined(name, isReadable(joined(name, value)) ? value : instead));
        }
        var payload = payload(sent.toByteArray());
        var repaired = requireNonNullElse(HeaderFrame.readable(payload), payload);
        assertThat(repaired).isEqualTo(payload(expected.toByteArray()));
        assertThat(Properties.incoming(read(repaired)).messageId()).isEqualTo("m");
        return payload;
    }

    private byte[] value(int level) {
        int choice = next() % (TYPES.length() + 1);
        if (choice < LENGTHS.length) return joined(new byte[] {(byte) TYPES.charAt(choice)}, bytes(LENGTHS[choice]));
        if (level > 2 * HeaderFrame.DEEPEST) return new byte[] {'V'};
        if (choice == TYPES.length()) return nested(next() % (HeaderFrame.DEEPEST + 8), level);
        char type = TYPES.charAt(choice);
        if (type == 'S' || type == 'x') return sized(type, bytes(next() % 16));
        var members = new ByteArrayOutputStream();
        for (int left = next() % 4; left > 0; left--)
            members.writeBytes(joined(type == 'F' ? name() : new byte[0], value(level + 1)));
        return sized(type, members.toByteArray());
    }

    private byte[] nested(int levels, int level) {
        var value = value(level + levels + 1);
        int kinds = next();
        for (int i = 0; i < levels; i++)
            value = ((kinds >> (i % 8)) & 1) == 0 ? sized('A', value) : sized('F', joined(new byte[] {1, 'n'}, value));
        return value;
    }

    private byte[] name() {
        int length = next() % 4;
        return joined(new byte[] {(byte) length}, bytes(length));
    }

    private byte[] bytes(int length) {
        var bytes = new byte[length];
        plan.get(bytes, 0, Math.min(length, plan.remaining()));
        return bytes;
    }

    private int next() {
        return plan.hasRemaining() ? Byte.toUnsignedInt(plan.get()) : 0;
    }

    private static boolean isReadable(byte[] header) {
        try {
            return read(payload(header)).getHeaders().size() == 1;
        } catch (IOException e) {
            return false;
        }
    }

    private static BasicProperties read(byte[] payload) throws IOException {
        return (BasicProperties) AMQImpl.readContentHeaderFrom(new DataInputStream(new ByteArrayInputStream(payload)));
    }

    /** Returns a frame's payload with a content type, this table and a message id. */
    private static byte[] payload(byte[] table) {
        return ByteBuffer.allocate(table.length + 22)
                .putShort((short) 60)
                .put(new byte[10])
                .putShort((short) 0xA080)
                .put(new byte[] {1, 't'})
                .putInt(table.length)
                .put(table)
                .put(new byte[] {1, 'm'})
                .array();
    }

    private static byte[] sized(char type, byte[] content) {
        return ByteBuffer.allocate(content.length + 5)
                .put((byte) type)
                .putInt(content.length)
                .put(content)
                .array();
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
