package dev.tidings.operations.find;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search.
 *
 * @param story the id, subject or key that equals the text and has a story; null if there is none
 * @param stops the places that the search has not read to their end
 */
public record Found(List<Hit> hits, Hit.@Nullable Match story, List<Stop> stops, Coverage coverage) {

    /** The reason of a stop. */
    public enum Why {
        TIME,
        /** The place has more hits than one result holds. */
        FULL,
        /** Too many ids begin with the text. The search cannot continue there. */
        AMBIGUOUS,
        NO_ANSWER
    }

    /** @param reached when the last row that was read came into its table; null if the order is not by that time */
    public record Stop(
            String service,
            Place place,
            Why why,
            long rows,
            @Nullable Instant reached,
            String position) {

        public String sentence() {
            return sentence(service);
        }

        /** @param shownName the name to show for the service */
        public String sentence(String shownName) {
            var things = place.things() + " of " + shownName;
            return switch (why) {
                case TIME ->
                    String.format(Locale.ROOT, "The time was up after %,d %s", rows, things)
                            + (reached == null ? "." : ", back to " + reached.truncatedTo(ChronoUnit.SECONDS) + ".");
                case FULL -> "More " + things + " may match.";
                case AMBIGUOUS -> "More " + things + " may match. Type more characters to see them.";
                case NO_ANSWER -> "The database gave no answer for the " + things + ".";
            };
        }
    }

    /** Returns the position from which the same query continues; null if no place has more to read. */
    public @Nullable String next() {
        var next = stops.stream()
                .filter(stop -> stop.why() != Why.AMBIGUOUS)
                .map(stop -> stop.service() + ":" + stop.place().word() + ":" + stop.position())
                .collect(Collectors.joining(","));
        return next.isEmpty() ? null : next;
    }

    /** Returns whether the search has read all rows of its services with their bodies, and found nothing. */
    public boolean isNowhere() {
        var query = coverage.query();
        return hits.isEmpty()
                && stops.isEmpty()
                && query.readsBodies()
                && query.after() == null
                && query.ages().isAny();
    }

    /** Returns whether the text is the whole id of a message, a correlation or a saga. */
    boolean isId() {
        return story != null && (story.field() == Hit.Field.ID || story.field() == Hit.Field.CORRELATION_ID);
    }

    /** Returns whether the story answers the search. A subject or a number may also be in the text of other messages. */
    public boolean isOneStory() {
        return isId()
                || (story != null
                        && hits.stream().allMatch(hit -> hit.match().field().isId()));
    }
}
