package dev.tidings.operations.doctor;

import java.util.List;

/**
 * The result of the checks of one database.
 *
 * @param findings with the notes
 * @param queues the queues that its services know, for the checks of the broker
 */
public record Checkup(List<Finding> findings, List<WatchedQueue> queues) {

    public Checkup {
        findings = List.copyOf(findings);
        queues = List.copyOf(queues);
    }
}
