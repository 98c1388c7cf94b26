package dev.tidings;

/**
 * Thrown if the tables of the store are missing, or older than this version of Tidings needs. The text says how to
 * create them.
 */
public final class MissingTablesException extends ConfigurationException {

    private static final long serialVersionUID = 1;

    public MissingTablesException(String message) {
        super(message);
    }
}
