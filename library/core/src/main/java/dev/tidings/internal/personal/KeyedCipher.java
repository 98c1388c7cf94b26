package dev.tidings.internal.personal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.PersonalCipher;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import javax.crypto.AEADBadTagException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts with the current keys of persons. It lives for one call, because a rollback or an erasure may
 * end a key.
 */
final class KeyedCipher implements PersonalCipher {

    private final Function<String, PersonKey> keyOf;
    private final Map<UUID, PersonKey> reading;

    /** @param keyOf returns the key of a person, and creates one for a new person */
    KeyedCipher(Function<String, PersonKey> keyOf, Map<UUID, PersonKey> reading) {
        this.keyOf = keyOf;
        this.reading = reading;
    }

    @Override
    public String encrypt(String person, String member, String value) {
        var key = keyOf.apply(person);
        var ciphertext = AesGcm.encrypt(key.key(), value.getBytes(UTF_8), context(person, member));
        return new EncryptedValue(key.id(), ciphertext).text();
    }

    @Override
    public @Nullable String decrypt(Set<String> neighbours, String member, String encrypted) {
        var value = EncryptedValue.of(encrypted);
        var key = value == null ? null : reading.get(value.key());
        if (value == null || key == null) return null;
        if (!neighbours.contains(key.person())) throw misplaced(member);
        try {
            var plain = new String(AesGcm.decrypt(key.key(), value.ciphertext(), context(key.person(), member)), UTF_8);
            UsedKeys.ofThread().decrypted(plain);
            Fingerprints.decrypted(encrypted, key, plain);
            return plain;
        } catch (AEADBadTagException e) {
            throw misplaced(member);
        }
    }

    private static InvalidMessageException misplaced(String member) {
        return new InvalidMessageException(
                Reason.INVALID_DATA,
                "the encrypted " + member + " was changed, or belongs to another person or member");
    }

    /** The line break is safe, because the id of a person has no control character. */
    private static String context(String person, String member) {
        return person + "\n" + member;
    }
}
