package dev.tidings.operations.doctor;

import com.rabbitmq.client.AMQP;
import dev.tidings.internal.text.QueueAdvice;
import dev.tidings.operations.doctor.QueueProbe.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/** Check that a queue and its dead letter queue exist, with the arguments that Tidings uses. */
final class QueueTopology implements Check {

    private final QueueProbe probe;
    private final WatchedQueue queue;
    private final Set<String> existing;

    /** @param existing queues that the services use as they are */
    QueueTopology(QueueProbe probe, WatchedQueue queue, Set<String> existing) {
        this.existing = existing;
        this.probe = probe;
        this.queue = queue;
    }

    @Override
    public String about() {
        return "queue " + queue.name();
    }

    @Override
    public List<Finding> look() throws IOException, TimeoutException {
        var found = new ArrayList<Finding>();
        for (var name : List.of(queue.name(), queue.deadLetters()))
            switch (existing.contains(name) ? probe.ask(name) : probe.declareAgain(name)) {
                case Answer.There there -> {}
                case Answer.NotThere missing ->
                    found.add(queue.missingOnPurpose().orElseGet(() -> missing(name, missing.text())));
                case Answer.Refused refused -> found.add(refused(name, refused));
            }
        return found.stream().distinct().toList();
    }

    private Finding missing(String name, String text) {
        var start = existing.contains(name)
                ? "Start the application that declares it: Tidings does not create an existing queue. "
                : "Start the service that subscribes: it declares its queues. ";
        return queue.isGiven()
                ? Finding.error(
                        "queue-missing", "queue " + name, "does not exist: " + text, start + "Or correct the name.")
                : Finding.warning(
                        "queue-missing",
                        "queue " + name,
                        "does not exist, but the inbox knows it: " + text,
                        start + queue.howToRetire());
    }

    private Finding refused(String name, Answer.Refused refused) {
        return refused.code() == AMQP.PRECONDITION_FAILED
                ? Finding.error(
                        "queue-differs",
                        "queue " + name,
                        "has other arguments than Tidings needs: " + refused.text(),
                        "If its service uses it as it is (tidings.broker.existing-queues), add --existing-queue " + name
                                + ". Otherwise set that property, or give the subscription a new queue. "
                                + QueueAdvice.toContinue(queue.name()) + ".")
                : Finding.warning(
                        "queue-refused",
                        "queue " + name,
                        "cannot be checked: " + refused.text(),
                        "Use the services' user in TIDINGS_BROKER_URI, or allow this one to configure the queue. Ignore"
                                + " this finding if the services run with topology verify or off.");
    }
}
