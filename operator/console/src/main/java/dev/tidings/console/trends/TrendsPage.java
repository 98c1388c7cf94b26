package dev.tidings.console.trends;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Tone;
import dev.tidings.console.web.View;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.trend.Change;
import dev.tidings.operations.trend.Comparison;
import dev.tidings.operations.trend.Period;
import dev.tidings.operations.trend.TrendTables;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The model of the page Trends.
 *
 * @param service null for all services
 * @param queue null for all queues
 */
public record TrendsPage(
        Comparison comparison,
        List<Outage> outages,
        @Nullable String service,
        @Nullable String queue) {

    /** Reads the trends that the values {@code period}, {@code service} and {@code queue} select. */
    public static TrendsPage of(Call call) {
        var period = Objects.requireNonNullElse(call.choice("period", Period.class), Period.HOUR);
        var queue = call.optional("queue");
        var service = queue == null ? call.optional("service") : call.text("service");
        var answers = call.askShared(each -> TrendTables.read(each, period, queue));
        return new TrendsPage(
                new Comparison(period, answers.values(), answers.outages().isEmpty()),
                answers.outages(),
                service,
                queue);
    }

    public String title(View view) {
        return service == null ? "Trends" : "Trends of " + (queue == null ? view.nameOf(service) : queue);
    }

    /** Returns all queues of one service, or the troubled queues of all services. */
    public List<Comparison.Queue> queues() {
        if (service == null) return comparison.troubled();
        return comparison.services().stream()
                .flatMap(trend -> trend.queues().stream().map(each -> new Comparison.Queue(trend.service(), each)))
                .toList();
    }

    public static Tone tone(Change.Direction direction) {
        return switch (direction) {
            case WORSE -> Tone.WARNING;
            case BETTER -> Tone.OK;
            case STEADY, UNKNOWN -> Tone.NEUTRAL;
        };
    }

    public static String word(Change.Direction direction) {
        return direction == Change.Direction.UNKNOWN ? "not compared" : direction.word();
    }
}
