package dev.tidings;

/** Thrown if a message was not published. Publish it again. */
public final class NotPublishedException extends UnavailableException {

    private static final long serialVersionUID = 1;

    public NotPublishedException(String message) {
        super(message);
    }
}
