package dev.tidings.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Texts that only the holder of a secret, such as a session, can have made. No instance needs to remember them. */
public final class Seals {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int SEAL_BYTES = 16;
    private static final int LONGEST_NOTICE = 300;

    private Seals() {}

    /** Returns a token for forms. It differs each time, so the size of compressed pages does not give it away. */
    static String token(User user) {
        var nonce = new byte[12];
        RANDOM.nextBytes(nonce);
        return seal(user, "token", nonce);
    }

    static boolean isToken(User user, @Nullable String token) {
        return open(user, "token", token) != null;
    }

    /** Seals a notice, so that a stranger's link cannot put words on a page. */
    static String notice(User user, String text) {
        var shown = text.length() > LONGEST_NOTICE ? text.substring(0, LONGEST_NOTICE) + "…" : text;
        return seal(user, "notice", shown.getBytes(UTF_8));
    }

    static @Nullable String readNotice(User user, @Nullable String sealed) {
        var text = open(user, "notice", sealed);
        return text == null ? null : new String(text, UTF_8);
    }

    private static String seal(User user, String purpose, byte[] content) {
        return seal(user.secret(), purpose + "\0" + user.name(), content);
    }

    /** Returns a text that is safe in a URL and a cookie. Anybody can read the content. */
    public static String seal(String secret, String purpose, byte[] content) {
        var encoder = Base64.getUrlEncoder().withoutPadding();
        return encoder.encodeToString(content) + "." + encoder.encodeToString(mac(secret, purpose, content));
    }

    private static byte @Nullable [] open(User user, String purpose, @Nullable String sealed) {
        return open(user.secret(), purpose + "\0" + user.name(), sealed);
    }

    /** Returns the content, or null if it was not sealed with this secret and for this purpose. */
    public static byte @Nullable [] open(String secret, String purpose, @Nullable String sealed) {
        if (sealed == null) return null;
        var parts = sealed.split("\\.", -1);
        if (parts.length != 2) return null;
        try {
            var content = Base64.getUrlDecoder().decode(parts[0]);
            var seal = Base64.getUrlDecoder().decode(parts[1]);
            return MessageDigest.isEqual(mac(secret, purpose, content), seal) ? content : null;
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    private static byte[] mac(String secret, String purpose, byte[] content) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
            mac.update((purpose + "\0").getBytes(UTF_8));
            return Arrays.copyOf(mac.doFinal(content), SEAL_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
