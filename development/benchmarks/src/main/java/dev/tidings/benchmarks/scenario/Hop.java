package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.WorkerProcess;

/** A publishing process and a process that consumes its messages. */
record Hop(WorkerProcess publisher, WorkerProcess consumer) {

    String settings() {
        return publisher.publishing() + "; " + consumer.consuming();
    }
}
