package dev.tidings.console.sample;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.flow.ServiceFlow.Backlogs;
import dev.tidings.operations.flow.Waiting;
import dev.tidings.operations.sample.Sample;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** The counts in the menu. The script fetches them, so that no page waits for a sample. */
public final class MenuCounts {
    public static final String ADDRESS = "menu";

    private MenuCounts() {}

    public static void addTo(Routes routes, Context context) {
        var sampled = Sampled.of(context);
        routes.page(ADDRESS, Role.VIEWER, call -> Response.json(of(sampled.forApi())));
    }

    private static ObjectNode of(Sample sample) {
        var counts = Json.object();
        var problems =
                new Waiting((long) sample.findings().size() + sample.outages().size(), false, null);
        put(counts, "overview", "Findings", problems);
        put(counts, "failed", "Dead letters", total(sample, Backlogs::deadLetters));
        put(counts, "sagas", "Stuck sagas", total(sample, Backlogs::stuckSagas));
        return counts;
    }

    private static Waiting total(Sample sample, Function<Backlogs, Waiting> backlog) {
        var known = Waiting.sum(sample.flow().services().stream().map(each -> backlog.apply(each.backlogs())));
        return sample.hasAllServices() ? known : known.plus(Waiting.UNKNOWN);
    }

    private static void put(ObjectNode counts, String page, String meaning, Waiting count) {
        if (count.count() == 0 && !count.isUnknown()) return;
        var text = count.isUnknown() ? "?" : count.count() > 99 ? "99+" : Figures.count(count);
        counts.putObject(page).put("text", text).put("label", meaning + ": " + Figures.count(count));
    }
}
