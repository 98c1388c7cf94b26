package dev.tidings.torture.proxy;

import org.jspecify.annotations.Nullable;

/** Blocks at most one direction. Thread-safe. */
final class Gate {

    private @Nullable Direction shut; // guarded by this

    synchronized void close(Direction direction) {
        shut = direction;
    }

    synchronized void open() {
        shut = null;
        notifyAll();
    }

    synchronized void pass(Direction direction) throws InterruptedException {
        while (shut == direction) wait();
    }
}
