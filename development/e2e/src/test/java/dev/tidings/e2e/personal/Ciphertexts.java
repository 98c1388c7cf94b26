package dev.tidings.e2e.personal;

import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.PersonalCipher;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingFormat;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** A format that remembers each value that it encrypts, wherever Tidings then stores or sends it. */
final class Ciphertexts extends ForwardingFormat {

    private final Queue<Written> written = new ConcurrentLinkedQueue<>();

    private record Written(String member, String value, UUID key) {}

    Ciphertexts() {
        super(CloudEventsJson.format());
    }

    @Override
    public MessageFormat encrypting(PersonalCipher cipher) {
        return super.encrypting(new PersonalCipher() {
            @Override
            public String encrypt(String person, String member, String value) {
                var encrypted = cipher.encrypt(person, member, value);
                var head = ByteBuffer.wrap(Base64.getUrlDecoder().decode(encrypted.substring(MARK.length())));
                written.add(new Written(member, value, new UUID(head.getLong(1), head.getLong(9))));
                return encrypted;
            }

            @Override
            public @Nullable String decrypt(Set<String> neighbours, String member, String encrypted) {
                return cipher.decrypt(neighbours, member, encrypted);
            }
        });
    }

    /** Returns the values with this text whose key the store still has. */
    List<String> readable(String text, Store store) {
        return written.stream()
                .filter(each -> each.value().contains(text))
                .filter(each ->
                        !store.parts().personalKeys().named(List.of(each.key())).isEmpty())
                .map(each -> each.member() + "=" + each.value())
                .toList();
    }
}
