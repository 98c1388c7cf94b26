package dev.tidings.operations.doctor;

/**
 * The result of a check for one thing.
 *
 * @param code the kind of finding, for programs; stable across releases
 * @param about the thing, such as {@code queue email.user.created.queue}
 * @param remedy what to do; empty for a note
 */
public record Finding(Severity severity, String code, String about, String what, String remedy) {

    public enum Severity {
        /** No problem. Reported to show that the check ran. */
        NOTE,
        /** It works, but not well or not for long. */
        WARNING,
        /** Messages wait or may be lost until a person acts. */
        ERROR
    }

    static Finding note(String code, String about, String what) {
        return new Finding(Severity.NOTE, code, about, what, "");
    }

    static Finding warning(String code, String about, String what, String remedy) {
        return new Finding(Severity.WARNING, code, about, what, remedy);
    }

    static Finding error(String code, String about, String what, String remedy) {
        return new Finding(Severity.ERROR, code, about, what, remedy);
    }
}
