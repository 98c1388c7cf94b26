package dev.tidings.operations.job;

import java.util.Objects;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A job in the JSON API. The names of the fields are kept for ever. */
public final class JobJson {

    private JobJson() {}

    public static ObjectNode of(Job job) {
        var progress = job.progress();
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("service", job.service())
                .put("id", job.id().toString())
                .put("verb", job.verb().word())
                .put("state", job.state().word())
                .put("about", job.about())
                .put("who", job.who())
                .put("why", job.why())
                .put("total", progress.total())
                .put("changed", progress.changed())
                .put("skipped", progress.skipped())
                .put("remaining", progress.remaining())
                .put("failedAgain", progress.failedAgain())
                .put("onTrial", progress.onTrial())
                .put("measuredRate", Math.round(progress.perSecond() * 10) / 10.0)
                .put("countedAt", job.asOf().toString())
                .put("startedAt", Objects.toString(job.startedAt(), null))
                .put("movedAt", job.movedAt().toString());
        if (job.verb() == Verb.REPLAY)
            json.put("rate", job.pace().perSecond()).put("stopAbove", Double.parseDouble(job.stopAbovePercent()));
        else json.putNull("rate").putNull("stopAbove");
        job.queues().forEach(json.putArray("queues")::add);
        var hold = job.hold();
        if (hold == null) json.putNull("hold");
        else
            json.putObject("hold")
                    .put("code", hold.cause().code())
                    .put("text", hold.text())
                    .put("remedy", hold.remedy());
        return json;
    }
}
