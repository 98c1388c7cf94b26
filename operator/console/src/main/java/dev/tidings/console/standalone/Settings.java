package dev.tidings.console.standalone;

import dev.tidings.console.web.Role;
import java.net.URI;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the door.
 *
 * @param name of the person who uses a printed link
 * @param role of printed links and of the token
 * @param address where browsers find the console, with a slash at its end
 * @param token the secret of scripts; null to refuse them
 * @param printer shows a link that the login page has asked for; null if there is no safe place for it
 */
record Settings(
        String name,
        Role role,
        URI address,
        @Nullable String token,
        @Nullable Consumer<URI> printer) {

    /** Hides the token. */
    @Override
    public String toString() {
        return "Settings";
    }
}
