package dev.tidings.internal.cursor;

import dev.tidings.internal.text.KeyPattern;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Since when a queue is owed the messages of one binding. The names of the components are a stored format.
 *
 * @param exchange empty, as is the pattern, for messages that go straight to the queue
 * @param since null while another program may handle them
 * @param eventsSince an earlier time from which a person wants the events, but not the commands
 * @param historyAfter the queue also gets each type whose first event is younger, if the archive still has that event
 * @param isUnbound whether the binding was removed. It stays, so that no successor gets the same history again
 */
public record Start(
        String exchange,
        String pattern,
        @Nullable Instant since,
        @Nullable Instant eventsSince,
        @Nullable Instant historyAfter,
        boolean isUnbound) {

    public static Start pending(String exchange, String pattern) {
        return new Start(exchange, pattern, null, null, null, false);
    }

    /** Returns the name of the binding within its queue. */
    public String name() {
        return exchange + " " + pattern;
    }

    public Start from(@Nullable Instant time, @Nullable Instant history) {
        return new Start(exchange, pattern, time, null, history, false);
    }

    /** Returns this start with the events from a time on, unless it has them already. */
    public Start withEventsSince(Instant time) {
        var earliest = eventsSince != null && eventsSince.isBefore(time) ? eventsSince : time;
        return new Start(exchange, pattern, since, earliest, historyAfter, false);
    }

    public Start unbound() {
        return new Start(exchange, pattern, since, eventsSince, historyAfter, true);
    }

    public boolean takes(String ofExchange, String routingKey) {
        return exchange.equals(ofExchange) && (exchange.isEmpty() || new KeyPattern(pattern).matches(routingKey));
    }

    public boolean overlaps(Start other) {
        return !exchange.isEmpty()
                && exchange.equals(other.exchange)
                && new KeyPattern(pattern).overlaps(other.pattern);
    }
}
