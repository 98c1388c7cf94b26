package dev.tidings.operations.doctor;

import dev.tidings.operations.text.Tool;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Check that only one application consumes each queue. Two applications would share its messages, and each would miss
 * some. Not thread-safe.
 */
final class SharedQueues implements Check {

    private static final String CODE = "queue-shared";

    private final Map<String, List<String>> schemas = new LinkedHashMap<>();

    /** Records that the inbox of a schema knows this queue. */
    void consumed(String queue, String schema) {
        schemas.computeIfAbsent(queue, unknown -> new ArrayList<>()).add(schema);
    }

    @Override
    public String about() {
        return "queues";
    }

    @Override
    public List<Finding> look() {
        return schemas.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .map(each -> shared(each.getKey(), "schemas " + String.join(", ", each.getValue())))
                .toList();
    }

    /** @param who the known applications */
    static Finding shared(String queue, String who) {
        return Finding.error(
                CODE,
                "queue " + queue,
                "is consumed by more than one application: " + who,
                "Each message reaches only one of them. If that one does not know the type, the message becomes a dead"
                        + " letter after an hour. Give each application its own queue. If one no longer consumes this"
                        + " queue, delete its row from the table inbox_consumer, and run " + Tool.COMMAND
                        + " contracts retire "
                        + queue + " --schema with its schema.");
    }
}
