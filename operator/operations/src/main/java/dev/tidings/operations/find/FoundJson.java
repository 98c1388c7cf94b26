package dev.tidings.operations.find;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The result of a search, for the API and the command line. */
public final class FoundJson {

    private FoundJson() {}

    public static ObjectNode of(Found found) {
        var root = JsonMapper.shared().createObjectNode();
        var hits = root.putArray("hits");
        for (var hit : found.hits())
            hits.addObject()
                    .put("service", hit.service())
                    .put("place", hit.place().word())
                    .put("number", hit.number())
                    .put("id", hit.id())
                    .put("subject", hit.subject())
                    .put("type", hit.type())
                    .put("queue", hit.queue())
                    .put("state", hit.state())
                    .put("at", text(hit.at()))
                    .put("error", hit.error())
                    .put("foundIn", hit.foundIn())
                    .put("excerpt", hit.match().excerpt())
                    .removeNulls();
        var stops = root.putArray("stoppedEarly");
        for (var stop : found.stops())
            stops.addObject()
                    .put("service", stop.service())
                    .put("place", stop.place().word())
                    .put("why", stop.why().name())
                    .put("rows", stop.rows())
                    .put("reached", text(stop.reached()))
                    .removeNulls();
        var story = found.story();
        root.put("story", story == null ? null : story.excerpt()).put("next", found.next());
        root.put("bodiesSearched", found.coverage().query().readsBodies());
        found.coverage().searched().forEach(root.putArray("searched")::add);
        found.coverage().notSearched().forEach(root.putArray("notSearched")::add);
        return root.removeNulls();
    }

    private static @Nullable String text(@Nullable Instant time) {
        return time == null ? null : time.toString();
    }
}
