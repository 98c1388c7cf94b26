package dev.tidings.console.message;

import dev.tidings.console.web.Links;
import dev.tidings.console.web.Tone;
import dev.tidings.console.web.View;
import dev.tidings.operations.find.Coverage;
import dev.tidings.operations.find.Found;
import dev.tidings.operations.find.Hit;
import dev.tidings.operations.services.Outage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The list of things that have a text. */
public record FoundPage(Found found, List<Outage> outages) {

    public String text() {
        return found.coverage().query().text().toString();
    }

    /** Returns the coverage with the names that a person reads. */
    public Coverage coverage(View view) {
        var coverage = found.coverage();
        return new Coverage(
                coverage.query(),
                view.namesOf(coverage.services()),
                view.namesOf(coverage.withoutHistory()),
                view.namesOf(coverage.withArchive()));
    }

    /** Returns the address of the story of the text; null if it is no whole id, subject or key. */
    public @Nullable String story() {
        var story = found.story();
        return story == null ? null : Links.to("message", "id", story.excerpt());
    }

    /** Returns the heading of a result without hits. It claims no more than the search knows. */
    public String nothing() {
        if (!found.stops().isEmpty() || !outages.isEmpty()) return "Nothing found so far for " + text();
        return (found.coverage().query().after() == null ? "Nothing found for " : "Nothing more found for ") + text();
    }

    public static String address(Hit hit) {
        var story = Links.to("message", "id", hit.id() == null ? "#" + hit.number() : hit.id());
        return switch (hit.place()) {
            case FAILED -> hit.isLetter() ? "failed/" + hit.service() + "/" + hit.number() : story;
            case OUTBOX, SCHEDULED, HISTORY, ARCHIVE -> story;
            case SAGAS -> "sagas/" + hit.service() + "/" + hit.id();
            case STREAMS ->
                Links.to("events/stream", "service", hit.service(), "type", hit.type(), "id", hit.subject());
            case QUEUES -> Links.to("flow/queue", "service", hit.service(), "queue", hit.queue());
            case TYPES -> Links.to("contracts/type", "type", hit.type());
        };
    }

    public static Tone tone(Hit hit) {
        return switch (String.valueOf(hit.state())) {
            case "DEAD", "STUCK" -> Tone.ERROR;
            case "RETRY", "BEHIND" -> Tone.WARNING;
            default -> Tone.NEUTRAL;
        };
    }
}
