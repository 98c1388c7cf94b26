package dev.tidings.spring.internal.properties;

import dev.tidings.ConfigurationException;

/** A {@code tidings.*} property is missing or wrong. */
public final class InvalidPropertyException extends ConfigurationException {

    private static final long serialVersionUID = 1;

    private final String problem;
    private final String remedy;

    /** Returns the error for a missing property. It also says why a property in a file may not count. */
    public static InvalidPropertyException notSet(String key, String remedy) {
        return new InvalidPropertyException(
                key,
                "is not set",
                remedy + " If a file sets it already, check the key's indentation, that its profile is active, and that"
                        + " no file of the tests hides that file.");
    }

    /** @param problem must not contain a value that may hold a password */
    public InvalidPropertyException(String key, String problem, String remedy) {
        super(key + " " + problem + ". " + remedy);
        this.problem = key + " " + problem + ".";
        this.remedy = remedy;
    }

    String problem() {
        return problem;
    }

    String remedy() {
        return remedy;
    }
}
