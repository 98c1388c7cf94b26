package dev.tidings.operations.access;

import java.util.function.UnaryOperator;

/** The broker, the database or an HTTP endpoint cannot be reached. Holds the reason and the remedy as plain text. */
public final class UnreachableException extends Exception {

    private static final long serialVersionUID = 1;

    private final String address;
    private final String remedy;

    public UnreachableException(String address, String reason, String remedy) {
        super(reason);
        this.address = address;
        this.remedy = remedy;
    }

    /** Returns the address without credentials. */
    public String address() {
        return address;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    public String remedy() {
        return remedy;
    }

    /** Returns the same failure in other words. */
    public UnreachableException reworded(UnaryOperator<String> wording) {
        return new UnreachableException(wording.apply(address), wording.apply(reason()), wording.apply(remedy));
    }
}
