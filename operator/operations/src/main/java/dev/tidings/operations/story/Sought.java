package dev.tidings.operations.story;

import java.util.Collection;
import java.util.Set;

/**
 * The ids of one round of a search.
 *
 * @param ids each may be a message id, a correlation id, a subject or a saga's key
 * @param messages the ids, and those of all messages that are known to belong to them. Indexes find these
 * @param subjects the ids, and the subjects of these messages. The key of their saga is usually among them
 */
record Sought(Set<String> ids, Set<String> messages, Set<String> subjects) {

    /** Returns the ids as one argument of a query. */
    static Object array(Collection<String> ids) {
        return ids.toArray(String[]::new);
    }
}
