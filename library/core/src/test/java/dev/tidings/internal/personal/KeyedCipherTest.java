package dev.tidings.internal.personal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.PersonalCipher;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Write access to the database does not let anyone show one person's data to another. */
class KeyedCipherTest {

    private final PersonKey ada = new PersonKey(UUID.randomUUID(), "ada", AesGcm.newKey());
    private final PersonalCipher cipher = new KeyedCipher(person -> ada, Map.of(ada.id(), ada));
    private final String email = cipher.encrypt("ada", "email", "\"ada@example.org\"");

    @Test
    void a_value_is_read_where_it_was_written() {
        assertThat(cipher.decrypt(Set.of("ada", "en"), "email", email)).isEqualTo("\"ada@example.org\"");
        assertThat(EncryptedValue.keysIn("{\"a\":\"" + email + "\",\"b\":\"" + PersonalCipher.MARK + "\"}"))
                .containsExactly(ada.id());
        assertThat(cipher.encrypt("ada", "email", "\"ada@example.org\"")).isNotEqualTo(email);
    }

    @Test
    void a_moved_or_changed_value_is_refused() {
        char last = email.charAt(email.length() - 5);
        var changed = email.substring(0, email.length() - 5)
                + (last == 'A' ? 'B' : 'A')
                + email.substring(email.length() - 4);

        assertThatThrownBy(() -> cipher.decrypt(Set.of("grace", "en"), "email", email))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("another person");
        assertThatThrownBy(() -> cipher.decrypt(Set.of("ada"), "name", email))
                .isInstanceOf(InvalidMessageException.class);
        assertThatThrownBy(() -> cipher.decrypt(Set.of("ada"), "email", changed))
                .isInstanceOf(InvalidMessageException.class);
    }

    @Test
    void a_value_without_its_key_stays_closed() {
        var other = new KeyedCipher(person -> ada, Map.of());

        assertThat(other.decrypt(Set.of("ada"), "email", email)).isNull();
        assertThat(other.decrypt(Set.of("ada"), "email", PersonalCipher.MARK + "of a later version"))
                .isNull();
        assertThat(other.decrypt(Set.of("ada"), "email", "ada@example.org")).isNull();
    }
}
