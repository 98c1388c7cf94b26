package dev.tidings.operations.audit;

/** A repair cannot run, or cannot go on. The message says why, and what to do. */
public final class RepairRefusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    RepairRefusal(String text) {
        super(text, null, false, false);
    }
}
