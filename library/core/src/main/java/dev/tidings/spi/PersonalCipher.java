package dev.tidings.spi;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A cipher for components with {@link dev.tidings.Personal}, for one call of a {@link MessageFormat}. */
public interface PersonalCipher {

    /** The beginning of each encrypted value. Readers without the key recognize it. */
    String MARK = "tidings:personal:";

    /** Returns whether a text is an encrypted value. */
    static boolean isEncrypted(String text) {
        return text.startsWith(MARK);
    }

    /**
     * Encrypts a value with the key of its person.
     *
     * @param person the person's id
     * @param member the name of the value in the written data
     * @param value the value as the format writes it
     * @return a text of {@link #MARK}, letters, digits, hyphens and underscores
     */
    String encrypt(String person, String member, String value);

    /**
     * Decrypts a value.
     *
     * @param neighbours the texts of the other members of the same object; one of them is the person's id
     * @return null if there is no key
     * @throws InvalidMessageException if the value was made for another person or another member, or was changed
     */
    @Nullable
    String decrypt(Set<String> neighbours, String member, String encrypted);
}
