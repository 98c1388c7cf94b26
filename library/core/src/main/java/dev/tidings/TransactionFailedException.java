package dev.tidings;

/**
 * Thrown if the work of a transaction throws a checked exception, which is the cause. The transaction was rolled back.
 */
public final class TransactionFailedException extends TidingsException {

    private static final long serialVersionUID = 1;

    TransactionFailedException(Throwable cause) {
        super("the transaction was rolled back: " + cause, cause);
    }
}
