package dev.tidings.cli.explain;

import dev.tidings.cli.text.Printable;
import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.internal.store.MessageHistory.Event;
import dev.tidings.operations.story.Story;
import dev.tidings.operations.story.Story.Chapter;
import dev.tidings.operations.story.Story.Told;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.internal.monitoring.Unfinished;
import dev.tidings.saga.Sagas.SagaView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;

/** A story as text: each message below the one that caused it, with its history. */
final class StoryText {

    private static final String INDENT = "  ";

    private final Story story;
    private final Instant now;
    private final boolean colours = Ansi.AUTO.enabled();
    private final StringBuilder text = new StringBuilder();
    private final List<Chapter> chapters;
    private final Map<@Nullable String, List<Chapter>> byCause;
    private final Instant began;
    private final int widestSchema;

    StoryText(Story story, Instant now) {
        this.story = story;
        this.now = now;
        this.chapters = story.chapters();
        this.byCause = Story.byCause(chapters);
        this.began = chapters.isEmpty() ? now : chapters.getFirst().began();
        this.widestSchema = chapters.stream()
                .flatMap(chapter -> Stream.concat(chapter.events().stream(), chapter.unfinished().stream()))
                .mapToInt(told -> told.schema().length())
                .max()
                .orElse(1);
    }

    @Override
    public String toString() {
        text.setLength(0);
        for (var saga : story.sagas()) saga(saga);
        if (!chapters.isEmpty()) line("Began at " + began);
        for (var chapter : byCause.getOrDefault(null, List.of())) chapter(chapter, "", new HashSet<>());
        return text.toString().stripTrailing();
    }

    private void saga(Told<SagaView> told) {
        var saga = told.fact();
        var reason = saga.reason() == null ? "" : ", " + saga.reason();
        line(Printable.of("Saga " + saga.name() + " " + saga.key() + " is " + saga.status() + reason + ". See "
                + Tool.COMMAND + " saga show " + saga.id() + " --schema " + told.schema()));
    }

    private void chapter(Chapter chapter, String indent, Set<String> told) {
        if (!told.add(chapter.id())) return; // messages that name each other as their cause
        text.append(System.lineSeparator());
        var subject = chapter.subject() == null ? "" : "  of " + chapter.subject();
        line(indent + bold(Printable.of(Printable.orDash(chapter.type()) + subject)) + "  "
                + Printable.of(chapter.id()));
        var dead = new HashSet<String>();
        for (var event : chapter.events()) event(event, indent, dead);
        for (var each : chapter.unfinished()) unfinished(each, indent);
        for (var caused : byCause.getOrDefault(chapter.id(), List.of()))
            chapter(caused, indent + INDENT + INDENT, told);
    }

    /** @param dead the queues in which the message became a dead letter before */
    private void event(Told<Entry> told, String indent, Set<String> dead) {
        var entry = told.fact();
        boolean replayed = entry.event() != Event.PUBLISHED && dead.remove(entry.place());
        if (entry.event() == Event.DEAD_LETTER) dead.add(entry.place());
        var what = switch (entry.event()) {
            case PUBLISHED -> "published to " + entry.place();
            case UNROUTABLE -> "published to " + entry.place() + ", no queue is bound to it";
            case NOT_PUBLISHED -> "not published to " + entry.place() + ": " + entry.detail();
            case HANDLED ->
                "handled by " + entry.place() + attempt(entry)
                        + (entry.detail() == null ? "" : " despite " + entry.detail());
            case DUPLICATE -> "duplicate, ignored by " + entry.place();
            case RETRIED -> "attempt " + entry.attempt() + " failed in " + entry.place() + ": " + entry.detail();
            case DEAD_LETTER -> "dead letter of " + entry.place() + attempt(entry) + ": " + entry.detail();
        };
        boolean isBad = entry.event() == Event.RETRIED
                || entry.event() == Event.DEAD_LETTER
                || entry.event() == Event.NOT_PUBLISHED;
        var since = Duration.between(began, entry.at());
        tell(
                indent,
                "+%d.%03d s".formatted(since.toSeconds(), since.toMillisPart()),
                told.schema(),
                (replayed ? "replayed, " : "") + what,
                isBad);
    }

    private static String attempt(Entry entry) {
        return entry.attempt() > 1 ? " at attempt " + entry.attempt() : "";
    }

    private void unfinished(Told<Unfinished> told, String indent) {
        var message = told.fact();
        var why = message.why() == null ? "" : ": " + message.why();
        var what = switch (message.place()) {
            case OUTBOX -> "waits in the outbox for " + message.destination() + why;
            case SCHEDULED -> "is scheduled";
            case RETRIES -> "waits for its next attempt in " + message.destination() + why;
            case BLOCKED -> "waits behind an earlier message of its subject in " + message.destination() + why;
            case DEAD_LETTERS -> "waits for a person in " + message.destination() + why;
            case SAGAS, ACTIVE_SAGAS, STUCK_SAGAS, PROJECTIONS -> "waits";
        };
        var due = message.due() == null || message.due().isBefore(now) ? "" : ", due at " + message.due();
        tell(
                indent,
                "now",
                told.schema(),
                what + due + ", for " + Ages.text(Duration.between(message.since(), now)),
                true);
    }

    private void tell(String indent, String when, String schema, String what, boolean isBad) {
        var said = Printable.of(what);
        var shown = isBad && colours ? Style.fg_red.on() + said + Style.fg_red.off() : said;
        line(indent + "%12s  ".formatted(when) + schema + " ".repeat(widestSchema - schema.length() + 2) + shown);
    }

    private String bold(String said) {
        return colours ? Style.bold.on() + said + Style.bold.off() : said;
    }

    private void line(String said) {
        text.append(said).append(System.lineSeparator());
    }
}
