package dev.tidings.console.sample;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Json;
import dev.tidings.operations.sample.Patience;
import dev.tidings.operations.sample.Sample;
import dev.tidings.operations.sample.Samples;
import dev.tidings.operations.services.Outage;
import java.util.ArrayList;
import tools.jackson.databind.node.ArrayNode;

/** The way of the routes to the console's one sample. */
public record Sampled(Samples samples) {

    public static Sampled of(Context context) {
        return new Sampled(context.part(Samples.class, () -> {
            var samples = new Samples(context.services(), context.clock());
            context.afterEachAction(samples::outdate);
            return samples;
        }));
    }

    public Sample forPage() {
        return samples.now(Patience.OF_PAGE);
    }

    public Sample forApi() {
        return samples.now(Patience.OF_PROGRAM);
    }

    /** A program does not ask again by itself, so an awaited answer counts as an outage. */
    public static ArrayNode outages(Sample sample) {
        var all = new ArrayList<>(sample.outages());
        for (var server : sample.awaited())
            if (sample.outages().stream().noneMatch(outage -> outage.about().equals(server)))
                all.add(new Outage(server, "it has not answered yet", "Ask again in a few seconds."));
        return Json.outages(all);
    }
}
