package dev.tidings.internal.eventstore;

/** Only another version of the application handles this type of event. */
final class NoHandlerException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String type;

    NoHandlerException(String type) {
        super("This version of the application has no handler for " + type
                + ". The next instance that has one continues. A retry before that skips these events");
        this.type = type;
    }

    String type() {
        return type;
    }
}
