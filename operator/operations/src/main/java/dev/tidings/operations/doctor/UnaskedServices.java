package dev.tidings.operations.doctor;

import java.util.List;

/** The note that no service was asked. An instance that does not reach the database cannot note its troubles there. */
public final class UnaskedServices implements Check {

    public static final String CODE = "services-unchecked";

    @Override
    public String about() {
        return "services";
    }

    @Override
    public List<Finding> look() {
        return List.of(Finding.note(
                CODE,
                about(),
                "not asked: they note stuck handlers and open circuit breakers in the database, if they reach it."
                        + " To ask them, add --health URL"));
    }
}
