package dev.tidings.shop.demo;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a task on its own thread, with a pause after each run. A failure does not end it. */
final class Repeating implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Repeating.class);
    private static final Duration STOP = Duration.ofSeconds(5);

    private final Thread thread;
    private volatile boolean closed;

    interface Task {
        void run() throws InterruptedException;
    }

    Repeating(String name, Duration pause, Task task) {
        thread = Thread.ofVirtual().name(name).unstarted(() -> repeat(pause, task));
        thread.start();
    }

    private void repeat(Duration pause, Task task) {
        try {
            while (!closed) {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    if (!closed) log.warn("{} failed: {}", thread.getName(), e.toString());
                }
                if (!closed) Thread.sleep(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            thread.join(STOP);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
