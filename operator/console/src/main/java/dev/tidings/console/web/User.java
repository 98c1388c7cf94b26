package dev.tidings.console.web;

import org.jspecify.annotations.Nullable;

/**
 * The principal of a request.
 *
 * @param name for the audit trail
 * @param role the highest role; null if the user has none, and may see nothing
 * @param secret binds the tokens of forms. It stays the same during a session, on all instances, and nobody else knows
 *     it
 * @param logoutPage the address of the server's own page for a logout; null if it has none
 */
public record User(
        String name,
        @Nullable Role role,
        String secret,
        @Nullable String logoutPage) {

    public User(String name, @Nullable Role role, String secret) {
        this(name, role, secret, null);
    }

    public User {
        if (secret.isEmpty()) throw new IllegalArgumentException("the secret of user " + name + " is empty");
    }

    public boolean has(Role needed) {
        return role != null && role.includes(needed);
    }

    /** Hides the secret. */
    @Override
    public String toString() {
        return name;
    }
}
