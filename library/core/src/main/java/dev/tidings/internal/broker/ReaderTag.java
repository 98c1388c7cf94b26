package dev.tidings.internal.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The mark by which a consumer shows its instance and its store to the broker. Releases share its text.
 *
 * @param instance the {@linkplain #keyOf key} of the instance's name
 * @param isShared whether the subscription says that other stores may read the queue
 * @param source for people; empty if it is unknown
 * @param store for people, without credentials. Two stores may have the same address, and one may have several
 */
public record ReaderTag(long instance, boolean isShared, String source, String store) {
    private static final Pattern TEXT = Pattern.compile("tidings~([0-9a-f]{12})~(own|shared)~([^~]*)~([^~]*)~");

    /** Consumer tags and the names of queues have at most 255 bytes. */
    private static final int LONGEST_SOURCE = 70;

    private static final int LONGEST_STORE = 130;

    public ReaderTag {
        source = fit(source.replaceFirst("//.*@", "//").replaceFirst("\\?.*", ""), LONGEST_SOURCE);
        store = fit(store, LONGEST_STORE);
    }

    /** Keeps the end, which has the name of the service or the schema. */
    private static String fit(String text, int longest) {
        var plain = text.replaceAll("[^\\w.:/-]", "_");
        return plain.substring(Math.max(0, plain.length() - longest));
    }

    /** Returns 48 bits. */
    public static long keyOf(String instanceName) {
        return UUID.nameUUIDFromBytes(instanceName.getBytes(UTF_8)).getMostSignificantBits() >>> 16;
    }

    /** Finds a tag within a name. Earlier releases, other programs and services without a store have none. */
    public static Optional<ReaderTag> in(String name) {
        return TEXT.matcher(name)
                .results()
                .findFirst()
                .map(found -> new ReaderTag(
                        Long.parseLong(found.group(1), 16),
                        found.group(2).equals("shared"),
                        found.group(3),
                        found.group(4)));
    }

    public String text() {
        return "tidings~%012x~%s~%s~%s~".formatted(instance, isShared ? "shared" : "own", source, store);
    }

    public String description() {
        return (source.isEmpty() ? "a service" : source)
                + (store.isEmpty() ? " with another store" : " with the store " + store);
    }
}
