package dev.tidings.postgres.internal.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.SQLDataException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A target of {@code scripts/fuzz}. The input is the plan of properties that a broker can deliver. They are refused for
 * their depth, or their JSON suits PostgreSQL and reads back equal. A number keeps its value, not its type.
 */
public final class StoredPropertiesFuzzer {

    private static final List<String> NAMES = List.of("$bytes", "$time", "$text", "$map", "headers");
    private static final Pattern ESCAPED_NUL = Pattern.compile("(?<!\\\\)(\\\\\\\\)*+\\\\u0000");

    private final ByteBuffer plan;

    private StoredPropertiesFuzzer(byte[] plan) {
        this.plan = ByteBuffer.wrap(plan);
    }

    public static void fuzzerTestOneInput(byte[] input) {
        var sent = new StoredPropertiesFuzzer(input).properties();
        String json;
        try {
            json = StoredProperties.write(sent);
        } catch (SQLDataException e) {
            assertThat(depth(sent.headers())).isGreaterThan(100);
            return;
        }
        assertThat(json).isEqualTo(StoredText.of(json)).doesNotContainPattern(ESCAPED_NUL);
        var read = StoredProperties.read(json);
        assertThat(read.headers(Map.of())).isEqualTo(sent.headers(Map.of()));
        assertThat(comparable(read.headers())).isEqualTo(comparable(sent.headers()));
    }

    private MessageProperties properties() {
        var headers = table(0);
        return new MessageProperties(text(), text(), text(), text(), text(), text(), text(), time(), headers);
    }

    private Map<String, Object> table(int level) {
        var table = new HashMap<String, Object>();
        for (int left = next() % 4; left > 0; left--) table.put(name(), value(level + 1));
        return table;
    }

    private Object value(int level) {
        return switch (next() % (level > 110 ? 9 : 12)) {
            case 0 -> text();
            case 1 -> bytes(next() % 16);
            case 2 -> time();
            case 3 -> next() % 2 == 0;
            case 4 -> number().getLong();
            case 5 -> number().getShort();
            case 6 -> number().getDouble();
            case 7 -> number().getFloat();
            case 8 -> BigDecimal.valueOf(number().getInt(), next());
            case 9 -> table(level);
            case 10 -> {
                var list = new ArrayList<Object>();
                for (int left = next() % 4; left > 0; left--) list.add(value(level + 1));
                yield list;
            }
            default -> nested(next() % 110, level);
        };
    }

    private Object nested(int levels, int level) {
        var name = name();
        var value = value(level + levels + 1);
        for (int i = 0; i < levels; i++) value = Map.of(name, value);
        return value;
    }

    /** Leaves out the characters that names lose by design. */
    private String name() {
        int choice = next();
        return choice < NAMES.size() ? NAMES.get(choice) : StoredText.of(text());
    }

    private String text() {
        return new String(bytes(next() % 16), UTF_8);
    }

    private Instant time() {
        return Instant.ofEpochMilli(number().getLong());
    }

    private ByteBuffer number() {
        return ByteBuffer.wrap(bytes(Long.BYTES));
    }

    private byte[] bytes(int length) {
        var bytes = new byte[length];
        plan.get(bytes, 0, Math.min(length, plan.remaining()));
        return bytes;
    }

    private int next() {
        return plan.hasRemaining() ? Byte.toUnsignedInt(plan.get()) : 0;
    }

    private static int depth(Object value) {
        return switch (value) {
            case Map<?, ?> map -> depth(new ArrayList<>(map.values()));
            case List<?> list ->
                1 + list.stream().mapToInt(StoredPropertiesFuzzer::depth).max().orElse(0);
            default -> 1;
        };
    }

    private static Object comparable(Object value) {
        return switch (value) {
            case byte[] bytes -> ByteBuffer.wrap(bytes);
            // JSON has no such numbers, and a publish refuses them. So they return as text, which can be published.
            case Number number when !Double.isFinite(number.doubleValue()) -> number.toString();
            case Number number -> new BigDecimal(number.toString()).stripTrailingZeros();
            case List<?> list ->
                list.stream().map(StoredPropertiesFuzzer::comparable).toList();
            case Map<?, ?> map -> {
                var copy = new HashMap<Object, Object>();
                map.forEach((name, each) -> copy.put(name, comparable(each)));
                yield copy;
            }
            default -> value;
        };
    }
}
