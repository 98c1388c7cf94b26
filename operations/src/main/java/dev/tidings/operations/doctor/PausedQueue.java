package dev.tidings.operations.doctor;

import dev.tidings.Pauses;
import dev.tidings.operations.text.Tool;
import java.util.List;

/** The report of a pause. A paused queue has no consumer, and that is not a fault of its service. */
record PausedQueue(Pauses.Pause pause, String schema) implements Check {

    @Override
    public String about() {
        return "queue " + pause.queue();
    }

    @Override
    public List<Finding> look() {
        return List.of(Finding.warning(
                "queue-paused",
                about(),
                "is paused, so its messages wait: " + pause.why(),
                "When the reason is gone, run " + Tool.COMMAND + " subscriptions resume " + pause.queue() + " --schema "
                        + schema));
    }
}
