package dev.tidings.e2e.bridge;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.awaitility.Awaitility.await;

import dev.tidings.ForwardedEvent;
import dev.tidings.Sink;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A sink whose behaviour a test chooses. It notes each event that it confirms. */
final class Peer implements Sink {

    static final Sink WORKING = event -> completedFuture(null);

    final List<ForwardedEvent> sent = new CopyOnWriteArrayList<>();
    final List<ForwardedEvent> confirmed = new CopyOnWriteArrayList<>();
    volatile Sink behaviour;

    Peer(Sink behaviour) {
        this.behaviour = behaviour;
    }

    @Override
    public CompletionStage<? extends @Nullable Void> send(ForwardedEvent event) throws Exception {
        sent.add(event);
        return behaviour.send(event).thenRun(() -> confirmed.add(event));
    }

    List<Integer> numbers() {
        return confirmed.stream().map(Harbour::numberOf).toList();
    }

    long sendsOf(int number) {
        return sent.stream().filter(each -> Harbour.numberOf(each) == number).count();
    }

    void awaitEachOnceInOrder(int count, int ships) {
        await().until(() -> confirmed.size() >= count);
        Harbour.assertEachOnceInOrder(numbers(), count, ships);
    }
}
