package dev.tidings.console.standalone;

import dev.tidings.console.web.Role;
import dev.tidings.console.web.User;
import org.jspecify.annotations.Nullable;

/**
 * The place of the unused login links and of the sessions. Thread-safe. Each method throws a
 * {@link dev.tidings.console.web.Refusal} if that place cannot be reached.
 */
interface LoginStore {

    /** Returns the key of a new link. */
    String invite(String name, Role role);

    /** Uses up a link. Returns the secret of the new session, or null if the key is unknown, used or too old. */
    @Nullable
    String redeem(String key);

    /** Returns null if the session is unknown or has ended. */
    @Nullable
    User user(String secret);

    void end(String secret);
}
