package dev.tidings.internal.personal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.internal.context.WorkContext;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Tells which encrypted values are equal, although each encryption gives another text. A fingerprint depends on the
 * person's key, so it reveals nothing after an erasure. Only the thread that decodes a message adds to it.
 */
public final class Fingerprints {

    private final Map<String, Long> byCiphertext = new HashMap<>();

    /** Collects the fingerprints of the values that a call decrypts. */
    public <R> R during(Supplier<R> decode) {
        return WorkContext.<R, RuntimeException>with(this, decode::get);
    }

    /** Returns null if this value was not decrypted. */
    public @Nullable Long of(String encrypted) {
        return byCiphertext.get(encrypted);
    }

    static void decrypted(String encrypted, PersonKey key, String plain) {
        var collecting = WorkContext.find(Fingerprints.class);
        if (collecting == null) return;
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(key.key());
            collecting.byCiphertext.put(
                    encrypted,
                    ByteBuffer.wrap(mac.doFinal(plain.getBytes(UTF_8))).getLong());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM does not support HMAC-SHA256", e);
        }
    }
}
