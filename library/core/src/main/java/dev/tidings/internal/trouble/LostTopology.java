package dev.tidings.internal.trouble;

import static java.time.temporal.ChronoUnit.SECONDS;

import dev.tidings.Trouble;
import dev.tidings.internal.ports.KnownTopology.Kind;
import dev.tidings.internal.ports.KnownTopology.Part;
import java.time.Instant;

/** The report of a queue or an exchange that the broker has lost. */
public final class LostTopology {

    private LostTopology() {}

    public static Trouble trouble(Part part, Instant since, Instant until) {
        var time = "between " + since.truncatedTo(SECONDS) + " and "
                + until.truncatedTo(SECONDS).plusSeconds(1);
        return TroubleKind.TOPOLOGY_LOST.at(
                part.name(),
                1,
                part.kind() == Kind.QUEUE
                        ? "the broker has lost this queue with its waiting messages, and it may have missed those that"
                                + " were published " + time
                        : "the broker has lost this exchange with its bindings " + time
                                + ". A subscriber that has not connected since then gets nothing from it");
    }
}
