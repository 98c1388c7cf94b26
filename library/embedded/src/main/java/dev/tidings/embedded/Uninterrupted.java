package dev.tidings.embedded;

/** A way to stop a server completely, although the thread was interrupted at the shutdown. */
final class Uninterrupted {

    private Uninterrupted() {}

    /** Runs the task without an earlier interrupt of this thread, and restores the interrupt afterwards. */
    static void run(Runnable task) {
        boolean interrupted = Thread.interrupted();
        try {
            task.run();
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }
}
