package dev.tidings.console.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.console.web.Role;
import dev.tidings.console.web.User;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The unused login links and the sessions. They end with the process. Thread-safe. */
final class Logins implements LoginStore {

    static final Duration LINK_LIFE = Duration.ofHours(1);
    static final Duration SESSION_LIFE = Duration.ofHours(12);

    /** Of links, and of sessions. The oldest one ends first. */
    static final int MOST = 1000;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final InstantSource clock;

    // By the digest of the secret, so that the time of a search tells nothing about it.
    private final SequencedMap<String, Entry> links = new LinkedHashMap<>();
    private final SequencedMap<String, Entry> sessions = new LinkedHashMap<>();

    private record Entry(String name, Role role, Instant end) {}

    Logins(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public synchronized String invite(String name, Role role) {
        return add(links, new Entry(name, role, clock.instant().plus(LINK_LIFE)));
    }

    @Override
    public synchronized @Nullable String redeem(String key) {
        var link = current(links.remove(digest(key)));
        if (link == null) return null;
        return add(sessions, new Entry(link.name(), link.role(), clock.instant().plus(SESSION_LIFE)));
    }

    @Override
    public synchronized @Nullable User user(String secret) {
        var session = current(sessions.get(digest(secret)));
        return session == null ? null : new User(session.name(), session.role(), secret);
    }

    @Override
    public synchronized void end(String secret) {
        sessions.remove(digest(secret));
    }

    private @Nullable Entry current(@Nullable Entry entry) {
        return entry != null && clock.instant().isBefore(entry.end()) ? entry : null;
    }

    private static String add(SequencedMap<String, Entry> entries, Entry entry) {
        var bytes = new byte[24];
        RANDOM.nextBytes(bytes);
        var secret = Base64.getUrlEncoder().encodeToString(bytes);
        entries.put(digest(secret), entry);
        if (entries.size() > MOST) entries.pollFirstEntry();
        return secret;
    }

    static String digest(String secret) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
