package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.doctor.QueueProbe.Answer;
import dev.tidings.operations.text.Sentences;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Check that the dead letter queue of a queue is empty. */
final class DeadLetters implements Check {

    private final QueueProbe probe;
    private final WatchedQueue queue;

    DeadLetters(QueueProbe probe, WatchedQueue queue) {
        this.probe = probe;
        this.queue = queue;
    }

    @Override
    public String about() {
        return "queue " + queue.deadLetters();
    }

    @Override
    public List<Finding> look() throws IOException, TimeoutException {
        if (!(probe.ask(queue.deadLetters()) instanceof Answer.There there) || there.ready() == 0) return List.of();
        return List.of(Finding.of(
                        TroubleKind.BROKER_DEAD_LETTERS,
                        queue.name(),
                        about(),
                        "has dead letters: " + there.ready(),
                        "Their headers say why. Fix the cause, then move them back to " + queue.name()
                                + " or delete them.")
                .saying("It has " + Sentences.count(there.ready(), "dead letter") + "."));
    }
}
