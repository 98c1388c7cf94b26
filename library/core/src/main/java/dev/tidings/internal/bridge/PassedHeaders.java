package dev.tidings.internal.bridge;

import dev.tidings.internal.publish.BinaryHeaders;
import java.util.regex.Pattern;

/** Tells which headers may cross the bridge. */
final class PassedHeaders {

    /** They tell of one delivery on the service's own transport. On another, they would mislead the reader. */
    private static final Pattern OF_DELIVERY =
            Pattern.compile("CC|BCC|tidings-(copy|link|first-run|position|publish-number|reply|dead-letter-.*)"
                    + "|kafka-(topic|partition|offset|key|tombstone)"
                    + "|x-(death|(first|last)-death-.*|delivery-count|acquired-count|original-(exchange|routingKey))");

    /** Tidings reads them as attributes or properties, on one of its transports. */
    private static final Pattern OF_TIDINGS =
            Pattern.compile("(x-)?tidings-(?!bytes-).*|ce_.*|content-(type|encoding)");

    private PassedHeaders() {}

    /** Returns whether Tidings would send the header to a broker. */
    static boolean isOfMessage(String name) {
        return !OF_DELIVERY.matcher(name).matches();
    }

    /** Returns whether the header is the application's, so that nothing acts on it. */
    static boolean isOfApplication(String name) {
        return isOfMessage(name)
                && !BinaryHeaders.isAttribute(name)
                && !OF_TIDINGS.matcher(name).matches();
    }
}
