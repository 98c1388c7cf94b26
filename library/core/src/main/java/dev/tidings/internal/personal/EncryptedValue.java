package dev.tidings.internal.personal;

import dev.tidings.spi.PersonalCipher;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted value as text: the mark, and then in Base64 a version byte, the id of the key and the ciphertext.
 *
 * @param ciphertext begins with its nonce
 */
@SuppressWarnings("ArrayRecordComponent") // goes from the text to the cipher
record EncryptedValue(UUID key, byte[] ciphertext) {

    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 1 + Long.BYTES * 2;

    /** The characters of Base64 that contain the head. */
    private static final int HEAD_LENGTH = 24;

    String text() {
        var bytes = ByteBuffer.allocate(HEAD_BYTES + ciphertext.length)
                .put(VERSION)
                .putLong(key.getMostSignificantBits())
                .putLong(key.getLeastSignificantBits())
                .put(ciphertext);
        return PersonalCipher.MARK + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /** Returns null if the text is not encrypted, or another version wrote it. */
    static @Nullable EncryptedValue of(String text) {
        if (!PersonalCipher.isEncrypted(text)) return null;
        var bytes = decoded(text.substring(PersonalCipher.MARK.length()));
        if (bytes == null) return null;
        var ciphertext = new byte[bytes.remaining() - HEAD_BYTES];
        var key = keyIn(bytes);
        bytes.get(ciphertext);
        return new EncryptedValue(key, ciphertext);
    }

    /** Returns the ids of the keys of all encrypted values in the data. */
    static Set<UUID> keysIn(String data) {
        var keys = new HashSet<UUID>();
        for (int at = data.indexOf(PersonalCipher.MARK); at >= 0; at = data.indexOf(PersonalCipher.MARK, at + 1)) {
            int from = at + PersonalCipher.MARK.length();
            if (data.length() < from + HEAD_LENGTH) break;
            var head = decoded(data.substring(from, from + HEAD_LENGTH));
            if (head != null) keys.add(keyIn(head));
        }
        return keys;
    }

    private static @Nullable ByteBuffer decoded(String base64) {
        try {
            var bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(base64));
            return bytes.remaining() > HEAD_BYTES && bytes.get(0) == VERSION ? bytes : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static UUID keyIn(ByteBuffer bytes) {
        bytes.get(); // the version
        return new UUID(bytes.getLong(), bytes.getLong());
    }
}
