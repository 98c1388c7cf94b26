package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.doctor.QueueProbe.Answer;
import dev.tidings.operations.text.Sentences;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;

final class QueueConsumers implements Check {

    private static final String CODE = TroubleKind.QUEUE_UNCONSUMED.code();

    private final QueueProbe probe;
    private final WatchedQueue queue;

    QueueConsumers(QueueProbe probe, WatchedQueue queue) {
        this.probe = probe;
        this.queue = queue;
    }

    @Override
    public String about() {
        return "queue " + queue.name();
    }

    @Override
    public List<Finding> look() throws IOException, TimeoutException {
        if (!(probe.ask(queue.name()) instanceof Answer.There there)) return List.of();
        if (there.consumers() > 0)
            return List.of(Finding.note(
                    CODE, about(), "ready messages: " + there.ready() + ", consumers: " + there.consumers()));
        var note = queue.idleOnPurpose(there.ready());
        if (note.isPresent()) return List.of(note.get());
        var remedy = "Start the service that subscribes. If it runs, see its log and health."
                + " It does not consume while its circuit breaker is open or its database is down."
                + (" " + queue.howToEnd("")).stripTrailing();
        return List.of(
                there.ready() > 0
                        ? unconsumed("no consumer; waiting messages: " + there.ready(), remedy)
                                .saying(withoutConsumer(there.ready()))
                        : unconsumed("no consumer; the queue is empty", remedy)
                                .saying(withoutConsumer(0))
                                .asWarning());
    }

    static String withoutConsumer(long waiting) {
        return "The queue has no consumer. It "
                + (waiting == 0 ? "is empty" : "holds " + Sentences.count(waiting, "message")) + ".";
    }

    private Finding unconsumed(String what, String remedy) {
        return Finding.of(TroubleKind.QUEUE_UNCONSUMED, queue.name(), about(), what, remedy);
    }
}
