package dev.tidings.testkit.contract.sink;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventRefusedException;
import dev.tidings.ForwardedEvent;
import dev.tidings.Sink;
import dev.tidings.testkit.Patience;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The rules for a {@link Sink}, one test case per rule. To test your own, implement this interface in a JUnit test class
 * that has a real peer. {@code examples/sqs} has an example.
 */
@Timeout(Patience.LONGEST_CASE)
public interface SinkContract {

    /** Returns the sink under test: the same one throughout a case. */
    Sink sink();

    /** Returns the ids of all events that the peer has received so far, in the order of their arrival. */
    List<String> receivedIds() throws Exception;

    /**
     * Makes the peer silent: it keeps its connections, but reads and answers nothing. Pause its process or its container, or
     * let a proxy hold the bytes.
     *
     * @return lets the peer go on when it is closed
     */
    AutoCloseable freezePeer() throws Exception;

    @Test
    default void a_confirmed_event_arrives_with_its_id() throws Exception {
        var event = SampleEvent.about("order-1");
        send(event).get();
        awaitArrival(List.of(event));
    }

    /** A client that only buffers would lose the event with its process. */
    @Test
    @SuppressWarnings("try")
    default void a_frozen_peer_confirms_nothing() throws Exception {
        send(SampleEvent.about("order-1")).get(); // the client has its connection now
        var event = SampleEvent.about("order-2");
        try (var frozen = freezePeer()) {
            var result = send(event);
            var failure = catchThrowable(() -> result.get(2_000, MILLISECONDS));
            result.cancel(true);
            assertThat(failure)
                    .withFailMessage(
                            "The sink has confirmed an event that the peer cannot have. Return the client's future.")
                    .isNotNull();
            assertThat(failure.getCause() instanceof EventRefusedException)
                    .withFailMessage("The sink has refused an event during an outage. Let the failure pass instead.")
                    .isFalse();
        }
        await().atMost(Patience.OF_CONTRACTS)
                .untilAsserted(() -> assertThat(send(event)).succeedsWithin(Patience.OF_CONTRACTS));
        awaitArrival(List.of(event));
    }

    @Test
    default void a_repeated_send_is_confirmed() throws Exception {
        var event = SampleEvent.about("order-1");
        send(event).get();
        send(event).get();
        awaitArrival(List.of(event));
    }

    @Test
    default void the_events_of_a_subject_arrive_in_order() throws Exception {
        var events = IntStream.range(0, 20)
                .mapToObj(any -> SampleEvent.about("order-1"))
                .toList();
        for (var event : events) send(event).get();
        awaitArrival(events);
        assertThat(receivedIds())
                .containsSubsequence(events.stream().map(ForwardedEvent::id).toList());
    }

    @Test
    default void many_subjects_can_be_sent_at_once() throws Exception {
        var events = IntStream.range(0, 32)
                .mapToObj(each -> SampleEvent.about("order-" + each))
                .toList();
        for (var result : events.stream().map(this::send).toList()) result.get();
        awaitArrival(events);
    }

    /** Many systems allow fewer characters or a shorter key than a subject has. */
    @Test
    default void any_subject_can_be_sent_and_none_too() throws Exception {
        var events = List.of(
                SampleEvent.about("Zoë’s order 1"), SampleEvent.about("x".repeat(255)), SampleEvent.about(null));
        for (var event : events) send(event).get();
        awaitArrival(events);
    }

    /** A sink may block before it returns its result. */
    private Future<?> send(ForwardedEvent event) {
        var result =
                new FutureTask<>(() -> sink().send(event).toCompletableFuture().get());
        Thread.startVirtualThread(result);
        return result;
    }

    private void awaitArrival(List<? extends ForwardedEvent> events) {
        var ids = events.stream().map(ForwardedEvent::id).toList();
        await().atMost(Patience.OF_CONTRACTS)
                .untilAsserted(() -> assertThat(receivedIds()).containsAll(ids));
    }
}
