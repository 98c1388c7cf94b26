package dev.tidings.console.message;

import dev.tidings.console.sagas.SagaRow;
import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Tone;
import dev.tidings.console.web.View;
import dev.tidings.operations.audit.Delivery;
import dev.tidings.operations.audit.Fate;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.story.Story.Told;
import dev.tidings.operations.story.Trace;
import dev.tidings.operations.story.Trace.Gap;
import java.util.List;

/** The result of a search. */
public record StoryPage(String id, Trace trace, Delivery.Found archived, List<Outage> outages) {

    public boolean isEmpty() {
        return trace.isEmpty() && archived.all().isEmpty();
    }

    public static Tone toneOf(Delivery delivery) {
        if (delivery.isMissing() || delivery.fate() == Fate.PARKED) return Tone.ERROR;
        if (delivery.isUnknown()) return Tone.WARNING;
        return delivery.fate() == Fate.HANDLED ? Tone.OK : Tone.NEUTRAL;
    }

    /** Returns the queues that lack a message. */
    public List<String> missingIn(String id) {
        return archived.all().stream()
                .filter(each -> each.isMissing() && each.id().equals(id))
                .map(each -> String.valueOf(each.queue()))
                .toList();
    }

    public List<SagaRow> sagas() {
        return trace.sagas().stream()
                .map(each -> new SagaRow(each.schema(), each.fact()))
                .toList();
    }

    public boolean hasTimedOut() {
        return trace.gaps().stream().anyMatch(gap -> gap.fact().hasTimedOut());
    }

    /** Returns the rows at which the search stopped, such as {@code the newest 2,000 sagas of orders}. */
    public static String stop(View view, Told<Gap> gap) {
        var service = view.nameOf(gap.schema());
        var rows = Formats.number(Trace.WINDOW);
        return switch (gap.fact().table()) {
            case OUTBOX -> rows + " messages in the outbox of " + service;
            case SCHEDULED -> "the next " + rows + " scheduled messages of " + service;
            case FAILED -> "the newest " + rows + " failed messages of " + service;
            case SAGAS -> "the newest " + rows + " sagas of " + service;
        };
    }
}
