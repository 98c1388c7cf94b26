package dev.tidings.internal.records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The whole numbers and the nested messages of a message in Protocol Buffers. Bad bytes throw a RuntimeException. */
final class ProtoMessage {

    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int DELIMITED = 2;
    private static final int FIXED_32 = 5;

    private final Map<Integer, Long> numbers = new HashMap<>();
    private final Map<Integer, List<ByteBuffer>> parts = new HashMap<>();

    /** Reads the remaining bytes. */
    ProtoMessage(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            int tag = (int) varint(bytes);
            int field = tag >>> 3;
            switch (tag & 7) {
                case VARINT -> numbers.put(field, varint(bytes));
                case FIXED_64 -> numbers.put(field, Long.reverseBytes(bytes.getLong()));
                case FIXED_32 -> numbers.put(field, (long) Integer.reverseBytes(bytes.getInt()));
                case DELIMITED ->
                    parts.computeIfAbsent(field, any -> new ArrayList<>()).add(delimited(bytes));
                default -> throw new IllegalArgumentException("field " + field + " has an unknown wire type");
            }
        }
    }

    long number(int field, long ifAbsent) {
        return numbers.getOrDefault(field, ifAbsent);
    }

    List<ProtoMessage> messages(int field) {
        return parts.getOrDefault(field, List.of()).stream()
                .map(part -> new ProtoMessage(part.duplicate()))
                .toList();
    }

    /** Moves past a length and that many bytes. */
    static void skipDelimited(ByteBuffer bytes) {
        delimited(bytes);
    }

    private static ByteBuffer delimited(ByteBuffer bytes) {
        int length = Math.toIntExact(varint(bytes));
        var part = bytes.slice(bytes.position(), length);
        bytes.position(bytes.position() + length);
        return part;
    }

    private static long varint(ByteBuffer bytes) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = bytes.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) return value;
        }
        throw new IllegalArgumentException("a number has more than 64 bits");
    }
}
