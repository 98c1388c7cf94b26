package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.Measurement;

/** A publishing process and a process that consumes its messages. */
record Hop(WorkerProcess publisher, WorkerProcess consumer) {

    /** @param handled messages handled while the publisher was active, with the cost of both processes */
    record Passage(Measurement published, Measurement handled) {}

    String settings() {
        return publisher.publishing() + "; " + consumer.consuming();
    }

    Passage run(Pace pace) {
        consumer.consume();
        var published = publisher.publish(pace);
        var handled = consumer.soFar();
        var all = consumer.until(published.messages());
        if (all.messages() < published.messages())
            throw new BenchException(
                    published.messages() + " messages were published, " + all.messages() + " handled.");
        return new Passage(published, handled.withCostOf(published));
    }
}
