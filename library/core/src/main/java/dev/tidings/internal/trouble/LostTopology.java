package dev.tidings.internal.trouble;

import static java.time.temporal.ChronoUnit.SECONDS;

import dev.tidings.Trouble;
import dev.tidings.internal.broker.KnownTopology.Part;
import java.time.Instant;

/** The report of a queue, an exchange or a binding that the broker has lost. */
public final class LostTopology {

    private LostTopology() {}

    public static Trouble trouble(Part part, Instant since, Instant until) {
        var time = "between " + since.truncatedTo(SECONDS) + " and "
                + until.truncatedTo(SECONDS).plusSeconds(1);
        var reason = switch (part.kind()) {
            case QUEUE ->
                "the broker has lost this queue with its waiting messages, and it may have missed those that were"
                        + " published " + time;
            case BINDING ->
                "somebody has removed this binding (queue, exchange and pattern). The queue may have missed the messages"
                        + " that were published " + time + ", and gets none until its service starts again";
            case EXCHANGE, MARKER ->
                "the broker has lost this exchange with its bindings " + time
                        + ". A subscriber that has not connected since then gets nothing from it";
        };
        return TroubleKind.TOPOLOGY_LOST.at(part.name(), 1, reason);
    }
}
