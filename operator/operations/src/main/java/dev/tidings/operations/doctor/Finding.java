package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.Page;
import dev.tidings.internal.trouble.TroubleKind;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a check for one thing.
 *
 * @param code the kind of finding, for programs; stable across releases
 * @param about the thing, such as {@code queue email.user.created.queue}
 * @param remedy what to do; empty for a note
 */
public record Finding(Severity severity, String code, String about, String what, String remedy, Origin origin) {

    public Finding(Severity severity, String code, String about, String what, String remedy) {
        this(severity, code, about, what, remedy, new Origin(null, "", "", Map.of(), ""));
    }

    /** The urgency of a finding. */
    public enum Severity {
        /** No problem. Reported to show that the check ran. */
        NOTE,
        /** It works, but not well or not for long. */
        WARNING,
        /** Messages wait or may be lost until a person acts. */
        ERROR
    }

    /**
     * The place of a finding in the catalogue and the console.
     *
     * @param filter further query parameters of the page
     * @param sentences the text for the console; empty if {@code what} reads as a sentence
     */
    public record Origin(
            @Nullable TroubleKind kind, String service, String subject, Map<String, String> filter, String sentences) {}

    static Finding note(String code, String about, String what) {
        return new Finding(Severity.NOTE, code, about, what, "");
    }

    static Finding warning(String code, String about, String what, String remedy) {
        return new Finding(Severity.WARNING, code, about, what, remedy);
    }

    static Finding error(String code, String about, String what, String remedy) {
        return new Finding(Severity.ERROR, code, about, what, remedy);
    }

    /** Returns a finding with the code and the severity of an entry of the catalogue. */
    static Finding of(TroubleKind kind, String subject, String about, String what, String remedy) {
        var severity = switch (kind.severity()) {
            case WARNING -> Severity.WARNING;
            case ERROR -> Severity.ERROR;
        };
        return new Finding(severity, kind.findingCode(), about, what, remedy).from(kind, subject);
    }

    Finding from(@Nullable TroubleKind kind, String subject) {
        return with(new Origin(kind, service(), subject, origin.filter(), origin.sentences()));
    }

    Finding in(String service) {
        return with(new Origin(kind(), service, subject(), origin.filter(), origin.sentences()));
    }

    /** Narrows the page to this value, if there is one. */
    Finding where(String parameter, @Nullable String value) {
        if (value == null) return this;
        var filter = new LinkedHashMap<>(origin.filter());
        filter.put(parameter, value);
        return with(new Origin(kind(), service(), subject(), Collections.unmodifiableMap(filter), origin.sentences()));
    }

    /** Adds the console's text. It leaves out the ids that only a command needs. */
    Finding saying(String sentences) {
        return with(new Origin(kind(), service(), subject(), origin.filter(), sentences));
    }

    /** Lowers the severity, because no work waits yet. */
    Finding asWarning() {
        return new Finding(Severity.WARNING, code, about, what, remedy, origin);
    }

    private Finding with(Origin other) {
        return new Finding(severity, code, about, what, remedy, other);
    }

    /** Returns the entry of the catalogue; null for a note, or a finding about the set-up. */
    public @Nullable TroubleKind kind() {
        return origin.kind();
    }

    /** Returns the name of the service; empty if the finding belongs to none. */
    public String service() {
        return origin.service();
    }

    /** Returns the queue, saga, projection, type or recurring message; empty if there is none. */
    public String subject() {
        return origin.subject();
    }

    public String title() {
        var kind = kind();
        return kind == null ? about : kind.title();
    }

    /** Returns the address of the console's page with the remedy; null without an entry of the catalogue. */
    public @Nullable String page() {
        var kind = kind();
        if (kind == null) return null;
        var address = kind.page(service(), subject());
        for (var each : origin.filter().entrySet()) address = Page.with(address, each.getKey(), each.getValue());
        return address;
    }
}
