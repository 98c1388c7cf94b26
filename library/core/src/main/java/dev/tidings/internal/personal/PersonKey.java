package dev.tidings.internal.personal;

import java.util.UUID;
import javax.crypto.SecretKey;

/** The key of one person. */
record PersonKey(UUID id, String person, SecretKey key) {

    /** Hides the key. */
    @Override
    public String toString() {
        return "key " + id;
    }
}
