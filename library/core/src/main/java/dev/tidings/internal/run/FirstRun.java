package dev.tidings.internal.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.tidings.MessageProperties;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the next services have got from a message whose effect a restore has lost. A repair stores it in a header of
 * that message.
 */
public record FirstRun(List<FollowUp> followUps) {

    /** A person who replays the dead letter accepts the difference. That empties the header. */
    public static final String HEADER = "tidings-first-run";

    /** The reason of the dead letter. */
    public static final String DIFFERS = "differs-from-first-run";

    /**
     * @param id empty if the queue is behind, so that it may still get any message
     * @param mark null if an earlier release has published or handled it
     * @param types those that the queue gets. An empty one stands for all
     */
    public record FollowUp(
            String queue, String id, @Nullable RunMark mark, List<String> types) {

        boolean mayHave(String type) {
            return types.contains(type) || types.contains("");
        }

        private String text() {
            return Stream.concat(Stream.of(queue, id, mark == null ? "" : mark.toString()), types.stream())
                    .map(each -> URLEncoder.encode(each, UTF_8))
                    .collect(joining(","));
        }
    }

    public String text() {
        return followUps.stream().map(FollowUp::text).collect(joining(" "));
    }

    /** Returns null if the message has no such header. */
    public static @Nullable FirstRun in(MessageProperties properties) {
        var text = properties.text(HEADER);
        if (text == null) return null;
        var followUps = new ArrayList<FollowUp>();
        for (var each : text.split(" ", -1)) {
            var parts = Stream.of(each.split(",", -1))
                    .map(part -> URLDecoder.decode(part, UTF_8))
                    .toList();
            if (parts.size() >= 3)
                followUps.add(new FollowUp(
                        parts.get(0), parts.get(1), RunMark.read(parts.get(2)), parts.subList(3, parts.size())));
        }
        return new FirstRun(followUps);
    }
}
