package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.worker.WorkerProcess;

/** A publishing process and a process that consumes its messages. */
public record Hop(WorkerProcess publisher, WorkerProcess consumer) {

    public String settings() {
        return publisher.publishing() + "; " + consumer.consuming();
    }
}
