package dev.tidings.internal.personal;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.store.PersonalKeys.StoredKey;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.crypto.AEADBadTagException;
import javax.crypto.SecretKey;

/**
 * The keys that encrypt the keys of persons. The first one encrypts, and all of them decrypt. No log line or exception
 * shows them.
 */
final class MasterKeys {

    private static final int NAME_BYTES = 4;

    private final Map<String, SecretKey> byName = new LinkedHashMap<>();
    private final String first;

    /**
     * @param keys at least one, in Base64
     * @throws ConfigurationException if one is invalid
     */
    MasterKeys(List<String> keys) {
        for (var key : keys) {
            var bytes = decoded(key);
            byName.put(nameOf(bytes), AesGcm.key(bytes));
        }
        this.first = byName.keySet().iterator().next();
    }

    private static byte[] decoded(String key) {
        byte[] bytes = null;
        try {
            bytes = Base64.getDecoder().decode(key.strip());
        } catch (IllegalArgumentException e) {
            // Dropped, because its message quotes the key.
        }
        if (bytes == null || bytes.length != AesGcm.KEY_BYTES)
            throw new ConfigurationException("A master key in tidings.personal-data.master-keys is not "
                    + AesGcm.KEY_BYTES + " bytes in Base64. Make one with: openssl rand -base64 32");
        return bytes;
    }

    /** Returns a part of the hash, which identifies the key and does not reveal it. */
    private static String nameOf(byte[] key) {
        try {
            var hash = MessageDigest.getInstance("SHA-256").digest(key);
            return HexFormat.of().formatHex(Arrays.copyOf(hash, NAME_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a new key for a person. */
    StoredKey newKey(String person) {
        var id = UUID.randomUUID();
        var wrapped = AesGcm.encrypt(require(first), AesGcm.newKey().getEncoded(), context(id, person));
        return new StoredKey(id, person, first, Base64.getEncoder().encodeToString(wrapped));
    }

    /** @throws ConfigurationException if there is no master key of this name */
    SecretKey require(String name) {
        var master = byName.get(name);
        if (master != null) return master;
        throw new ConfigurationException("Keys of persons were encrypted with the master key " + name
                + ", and this application has " + String.join(", ", byName.keySet())
                + " (the first digits of their SHA-256). Add the missing one to tidings.personal-data.master-keys.");
    }

    /** @throws ConfigurationException if its master key is not here */
    PersonKey unwrap(StoredKey stored) {
        var master = require(stored.master());
        try {
            var key = AesGcm.decrypt(
                    master, Base64.getDecoder().decode(stored.wrapped()), context(stored.id(), stored.person()));
            return new PersonKey(stored.id(), stored.person(), AesGcm.key(key));
        } catch (AEADBadTagException | RuntimeException e) {
            throw new IllegalStateException("Key " + stored.id() + " of a person was changed in the database", e);
        }
    }

    private static String context(UUID id, String person) {
        return id + "\n" + person;
    }
}
