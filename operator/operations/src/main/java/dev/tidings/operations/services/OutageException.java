package dev.tidings.operations.services;

/** Thrown if the one service that the caller needs cannot be asked. */
public final class OutageException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Outage outage;

    public OutageException(Outage outage) {
        super(outage.about() + ": " + outage.reason());
        this.outage = outage;
    }

    public Outage outage() {
        return outage;
    }
}
