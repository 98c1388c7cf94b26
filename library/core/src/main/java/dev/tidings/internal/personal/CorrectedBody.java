package dev.tidings.internal.personal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.tidings.internal.text.JsonValue;
import dev.tidings.spi.PersonalCipher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The body with which a person replaces that of a dead letter. Members that were encrypted must stay encrypted. */
public final class CorrectedBody {

    /** Finds the members even in a body whose quotes or brackets do not match. */
    private static final Pattern ENCRYPTED_MEMBER =
            Pattern.compile("\"([^\"]*+)\"\\s*+:\\s*+\"(" + PersonalCipher.MARK + "[\\w-]++)");

    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    private final byte[] bytes;
    private final String text;
    private final Map<String, Set<UUID>> keysByMember = new HashMap<>();
    private final List<JsonValue> plain = new ArrayList<>();

    public CorrectedBody(byte[] original, byte[] corrected) {
        this.bytes = corrected;
        this.text = new String(corrected, UTF_8).replace("\0", ""); // UTF-16 does not hide a value
        var before = new String(original, UTF_8);
        for (var member = ENCRYPTED_MEMBER.matcher(before); member.find(); ) {
            var value = EncryptedValue.of(member.group(2));
            if (value != null)
                keysByMember
                        .computeIfAbsent(member.group(1), name -> new HashSet<>())
                        .add(value.key());
        }
        if (!keysByMember.isEmpty()) findPlain(before);
    }

    /** Another record in the body may have an unmarked member of the same name. */
    private void findPlain(String original) {
        var encrypted = new HashSet<String>();
        var unmarked = new HashSet<String>();
        for (var value : JsonValue.allIn(original))
            if (isEncrypted(value)) encrypted.add(value.path());
            else unmarked.add(inAnyElement(value));
        for (var value : JsonValue.allIn(text)) {
            if (!keysByMember.containsKey(value.member()) || isEncrypted(value)) continue;
            if (!plain.isEmpty() && value.start() < plain.getLast().end()) continue;
            if (encrypted.contains(value.path()) || !unmarked.contains(inAnyElement(value))) plain.add(value);
        }
    }

    private static boolean isEncrypted(JsonValue value) {
        return EncryptedValue.of(value.text()) != null;
    }

    private static String inAnyElement(JsonValue value) {
        return INDEX.matcher(value.path()).replaceAll("[]");
    }

    /**
     * Returns the body as it is.
     *
     * @throws IllegalArgumentException if it has personal data in plain text
     */
    public byte[] requireEncrypted() {
        if (plain.isEmpty()) return bytes;
        throw refusal(
                plain.getFirst(),
                "Keep the encrypted text. To change the value, call Tidings.deadLetters().replay(id, body) in the"
                        + " service, which has the master key.");
    }

    /**
     * Returns the body with its personal data encrypted. It uses the keys of the original, so an erased person gets no
     * new one.
     *
     * @throws IllegalArgumentException if such a key is gone
     */
    byte[] encrypted(Function<Collection<UUID>, Map<UUID, PersonKey>> fetch) {
        if (plain.isEmpty()) return bytes;
        var keys =
                fetch.apply(keysByMember.values().stream().flatMap(Set::stream).collect(toSet()));
        var neighbours = JsonValue.allIn(text).stream()
                .collect(groupingBy(JsonValue::parent, mapping(JsonValue::text, toSet())));
        var body = new StringBuilder();
        int copied = 0;
        for (var value : plain) {
            var key = keyOf(value, keys, neighbours.getOrDefault(value.parent(), Set.of()));
            var encrypted = new KeyedCipher(person -> key, Map.of())
                    .encrypt(key.person(), value.member(), text.substring(value.start(), value.end()));
            body.append(text, copied, value.start())
                    .append('"')
                    .append(encrypted)
                    .append('"');
            copied = value.end();
        }
        return body.append(text, copied, text.length()).toString().getBytes(UTF_8);
    }

    private PersonKey keyOf(JsonValue value, Map<UUID, PersonKey> keys, Set<String> neighbours) {
        var ofMember = keysByMember.getOrDefault(value.member(), Set.of());
        var fitting = keys.values().stream()
                .filter(key -> ofMember.contains(key.id()) && neighbours.contains(key.person()))
                .toList();
        if (fitting.size() == 1) return fitting.getFirst();
        throw refusal(
                value,
                "The key of the original does not fit: the person is erased or another one, or the key belongs to"
                        + " another service. Keep the encrypted text.");
    }

    private static IllegalArgumentException refusal(JsonValue value, String remedy) {
        return new IllegalArgumentException("The member \"" + value.member()
                + "\" is personal data, and the corrected body has it in plain text. " + remedy);
    }
}
