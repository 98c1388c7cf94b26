package dev.tidings.contracts;

import dev.tidings.TidingsException;
import java.util.List;

/** A record has changed in a way that breaks another service, or without a new version. */
public final class ContractException extends TidingsException {

    private static final long serialVersionUID = 1;

    /** @param problems each with its remedy */
    ContractException(List<String> problems) {
        super(String.join("\n\n", problems), null);
    }
}
