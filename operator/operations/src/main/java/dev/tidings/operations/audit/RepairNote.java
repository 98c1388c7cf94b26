package dev.tidings.operations.audit;

import dev.tidings.operations.audit.Repairs.Phase;
import dev.tidings.operations.audit.Repairs.Request;
import dev.tidings.operations.audit.Repairs.Status;
import dev.tidings.operations.services.ConsoleNotes.Note;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The state of a repair as a note for other consoles. */
final class RepairNote {

    /** A running console renews its note twice a second. */
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);

    private RepairNote() {}

    static String text(Status status) {
        var json = status.json().put("began", status.began().toString());
        var since = status.request().since();
        if (since != null) json.put("since", since.toString());
        var plan = status.plan();
        if (plan != null) json.put("guarded", plan.guarded());
        return json.toString();
    }

    /**
     * Returns nothing for a note that this version cannot read.
     *
     * @param service the one that has the note, by this console's name for it
     */
    static Optional<Status> read(String service, @Nullable Note note) {
        if (note == null) return Optional.empty();
        try {
            var json = JsonMapper.shared().readTree(note.value());
            var queue = json.path("queue").asString();
            var since = json.has("since") ? Instant.parse(json.path("since").asString()) : null;
            var phase = Phase.valueOf(json.path("state").asString().toUpperCase(Locale.ROOT));
            boolean isOrphan = phase.isActive() && note.age().compareTo(LONGEST_SILENCE) > 0;
            return Optional.of(new Status(
                    new Request(service, queue, since),
                    Instant.parse(json.path("began").asString()),
                    isOrphan ? Phase.STOPPED : phase,
                    json.has("plan") ? plan(service, queue, json) : null,
                    json.path("stored").asLong(),
                    isOrphan
                            ? "The console that ran it has not reported for a minute. Repair again for the rest."
                            : json.path("why").asString()));
        } catch (JacksonException | DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static RepairPlan plan(String service, String queue, JsonNode json) {
        return new RepairPlan(
                service,
                queue,
                json.path("messages").asLong(),
                json.path("plan").valueStream().map(JsonNode::asString).toList(),
                json.path("guarded").asLong());
    }
}
