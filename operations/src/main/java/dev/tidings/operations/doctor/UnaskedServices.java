package dev.tidings.operations.doctor;

import java.util.List;

/** The note that no service was asked. Only a service knows its stuck handlers and its circuit breakers. */
public final class UnaskedServices implements Check {

    public static final String CODE = "services-unchecked";

    @Override
    public String about() {
        return "services";
    }

    @Override
    public List<Finding> look() {
        return List.of(Finding.note(
                CODE, about(), "not checked: stuck handlers and open circuit breakers. To check, add --health URL"));
    }
}
