package dev.tidings.operations.find;

import java.util.ArrayList;
import java.util.List;

/**
 * Says in sentences where a search has looked, and where it could not. No sentence depends on a body.
 *
 * @param services those that have answered
 * @param withArchive those with archived messages that the role may read
 */
public record Coverage(
        Search.Query query, List<String> services, List<String> withoutHistory, List<String> withArchive) {

    public static final String NOT_FAILED =
            "No failed message shows this text. The message may have been handled, or may still wait in its queue.";

    public static final String HANDLED =
            "Tidings keeps no body of a message that was handled. To find such a message, search for its id or its subject, such as the id of the user or the order. With tidings.store.archive, it keeps the bodies that it sends.";

    /** Says whether a message that was handled could have been found. */
    public String aboutHandled() {
        return withArchive.isEmpty()
                ? HANDLED
                : "Of messages that were handled, the search reads only those in the archives of "
                        + String.join(", ", withArchive) + ".";
    }

    public List<String> searched() {
        if (services.isEmpty()) return List.of();
        var lines = new ArrayList<String>();
        lines.add("Services: " + String.join(", ", services) + ".");
        lines.add(
                "Dead letters, retries, discarded and scheduled messages, and the outbox: ids, subjects, types, queues"
                        + (query.readsBodies()
                                ? ", errors and bodies. Of failed messages also headers and stack traces."
                                : " and errors."));
        lines.add("Sagas: ids, keys, names" + (query.readsBodies() ? ", reasons and states." : " and reasons."));
        lines.add("The last week's history, and streams: the beginnings of ids and subjects.");
        if (!withArchive.isEmpty())
            lines.add("The archives of " + String.join(", ", withArchive) + ": ids, subjects"
                    + (query.readsBodies() ? ", types and bodies." : " and types."));
        lines.add("The names of queues and types.");
        return lines;
    }

    public List<String> notSearched() {
        var lines = new ArrayList<String>();
        if (query.after() != null) lines.add("The rows that the earlier parts of this search have read.");
        if (!query.ages().isAny()) lines.add("Messages and sagas outside the chosen ages.");
        lines.add(
                query.readsBodies()
                        ? "Encrypted personal data, compressed bodies, binary bodies such as Avro or Protobuf, and the part of a body after "
                                + ScannedTable.LONGEST_BODY_MIB + " MiB."
                        : "Bodies, headers, stack traces and the states of sagas. They need the role reader.");
        if (!withoutHistory.isEmpty())
            lines.add("Handled messages of " + String.join(", ", withoutHistory)
                    + ": there is no history. To record it, set tidings.store.history=true.");
        lines.add("The bodies of handled messages" + (withArchive.isEmpty() ? "" : " that no archive has")
                + ", messages in the broker's queues, and the data of stored events.");
        return lines;
    }
}
