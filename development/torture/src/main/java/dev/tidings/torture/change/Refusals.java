package dev.tidings.torture.change;

import dev.tidings.torture.change.Version.Queue;
import java.util.Optional;
import java.util.regex.Pattern;

/** Edits a version as the refusal of its start says. */
final class Refusals {

    private static final Pattern RENAMED =
            Pattern.compile("Subscription (\\S+) seems to replace .* add \\.formerly\\(\"(.+?)\"\\)");

    private Refusals() {}

    /**
     * Returns nothing if the refusal names no known remedy.
     *
     * @param fresh a name for a new queue
     */
    static Optional<Version> follow(String refusal, Version version, String fresh) {
        if (!refusal.contains("formerly")) return Optional.empty();
        var renamed = RENAMED.matcher(refusal);
        boolean isRenamed = renamed.find();
        for (var queue : version.queues()) {
            var name = queue.name();
            var heir = new Queue(fresh, queue.types(), queue.ordered(), queue.batched(), queue.formerly())
                    .continuing(name);
            if (isRenamed && name.equals(renamed.group(1)))
                return Optional.of(version.with(queue.continuing(renamed.group(2))));
            if (refusal.contains("x-single-active-consumer") && refusal.contains("'" + name + "'"))
                return Optional.of(version.without(queue).with(heir));
        }
        return Optional.empty();
    }
}
