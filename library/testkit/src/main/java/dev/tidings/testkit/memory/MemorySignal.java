package dev.tidings.testkit.memory;

import dev.tidings.internal.store.OutboxSignal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;

/** A signal in memory. It calls all listeners of its store in the sender's thread. */
final class MemorySignal implements OutboxSignal {

    private final List<Ear> listening = new CopyOnWriteArrayList<>();

    /** A listener. Not a record, because listeners with the same callback must differ. */
    private final class Ear implements Listening {

        private final LongConsumer heard;

        Ear(LongConsumer heard) {
            this.heard = heard;
        }

        @Override
        public void close() {
            listening.remove(this);
        }
    }

    @Override
    public void send(long lanes) {
        listening.forEach(ear -> ear.heard.accept(lanes));
    }

    @Override
    public Listening listen(LongConsumer heard) {
        var ear = new Ear(heard);
        listening.add(ear);
        return ear;
    }
}
