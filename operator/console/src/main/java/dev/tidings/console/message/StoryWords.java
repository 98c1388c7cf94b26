package dev.tidings.console.message;

import dev.tidings.console.web.Links;
import dev.tidings.console.web.Tone;
import dev.tidings.operations.story.Story.Told;
import dev.tidings.operations.story.Timeline.Happening;
import dev.tidings.operations.story.Trace.Letter;
import dev.tidings.operations.story.Waiting;
import dev.tidings.spi.store.Backlog.Place;

/** The words, tones and links in which the page tells a story. */
public final class StoryWords {

    private StoryWords() {}

    /** Returns what the service did. The exchange or queue follows. */
    public static String verb(Happening event) {
        int attempt = event.entry().attempt();
        var at = attempt > 1 ? " at attempt " + attempt : "";
        var verb = switch (event.entry().event()) {
            case PUBLISHED -> "published it to";
            case UNROUTABLE -> "published it, but no queue is bound to";
            case NOT_PUBLISHED -> "could not publish it to";
            case HANDLED -> "handled it" + at + " in";
            case DUPLICATE -> "ignored a duplicate in";
            case RETRIED -> "failed at attempt " + attempt + " in";
            case DEAD_LETTER -> "made it a dead letter" + at + " in";
        };
        return event.isReplay() ? "got a replay, and " + verb : verb;
    }

    /** A reply goes straight to a queue, so its exchange before the colon is empty. */
    public static String place(String place) {
        return place.startsWith(":") ? place.substring(1) : place;
    }

    public static Tone tone(Happening event) {
        return switch (event.entry().event()) {
            case PUBLISHED -> Tone.INFO;
            case HANDLED -> Tone.OK;
            case DUPLICATE, UNROUTABLE -> Tone.NEUTRAL;
            case RETRIED, NOT_PUBLISHED -> Tone.WARNING;
            case DEAD_LETTER -> Tone.ERROR;
        };
    }

    public static String icon(Happening event) {
        return switch (event.entry().event()) {
            case PUBLISHED -> "message";
            case HANDLED -> "ok";
            case DUPLICATE, UNROUTABLE -> "info";
            case RETRIED, NOT_PUBLISHED -> "warning";
            case DEAD_LETTER -> "error";
        };
    }

    public static String state(Waiting waiting) {
        return switch (waiting.message().place()) {
            case OUTBOX -> waiting.message().why() == null ? "in the outbox" : "held in the outbox";
            case SCHEDULED -> "scheduled";
            case RETRIES -> "waits for a retry";
            case BLOCKED -> "behind an earlier message";
            case DEAD_LETTERS -> "dead letter";
            case SAGAS, ACTIVE_SAGAS, STUCK_SAGAS, PROJECTIONS -> "waits";
        };
    }

    public static Tone tone(Waiting waiting) {
        var message = waiting.message();
        if (message.place() == Place.DEAD_LETTERS) return Tone.ERROR;
        return message.why() != null ? Tone.WARNING : Tone.INFO;
    }

    /** Returns the page that shows the waiting message. */
    public static String address(Told<Waiting> told) {
        var message = told.fact().message();
        if (message.place() == Place.DEAD_LETTERS)
            return "failed/" + told.schema() + "/" + told.fact().number();
        if (message.place() == Place.OUTBOX) return Links.to("failed/outbox", "service", told.schema());
        if (message.place() == Place.SCHEDULED) return Links.to("failed/scheduled", "service", told.schema());
        return Links.to("failed/retries", "service", told.schema(), "queue", message.destination());
    }

    public static String name(Letter letter) {
        var kind = switch (letter.state()) {
            case "DEAD" -> "Dead letter";
            case "DISCARDED" -> "Discarded message";
            default -> "Retry";
        };
        return kind + " " + letter.number();
    }

    public static String address(String service, Letter letter) {
        return letter.state().equals("DEAD") || letter.state().equals("DISCARDED")
                ? "failed/" + service + "/" + letter.number()
                : Links.to("failed/retries", "service", service, "queue", letter.queue());
    }
}
