package dev.tidings.internal.inbox;

import dev.tidings.internal.store.InboxKey;
import java.net.URI;

/** The part of an {@link InboxKey} that is equal for all copies of a message. */
public record MessageIdentity(String consumer, URI source, String id) {

    public static MessageIdentity of(InboxKey key) {
        return new MessageIdentity(key.consumer(), key.source(), key.id());
    }
}
