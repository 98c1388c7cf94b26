package dev.tidings;

/** Thrown instead of a call if its circuit breaker is open. A later call may succeed. */
public final class CircuitOpenException extends TidingsException {

    private static final long serialVersionUID = 1;

    /** @param breaker the name of the circuit breaker */
    public CircuitOpenException(String breaker) {
        super("circuit breaker " + breaker + " is open after failed or slow calls; try again later", null);
    }
}
