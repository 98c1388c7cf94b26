package dev.tidings.operations.doctor;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The findings and notes of all checks, and which servers they have reached. */
public record Diagnosis(Instant at, Part broker, Part database, List<Finding> all) {

    public Diagnosis {
        all = List.copyOf(all);
    }

    /** Returns the findings with this severity, in the order of the checks. */
    public List<Finding> of(Finding.Severity severity) {
        return all.stream().filter(each -> each.severity() == severity).toList();
    }

    /** Returns the errors, then the warnings. */
    public List<Finding> findings() {
        return Stream.of(Finding.Severity.ERROR, Finding.Severity.WARNING)
                .flatMap(severity -> of(severity).stream())
                .toList();
    }

    public boolean isComplete() {
        return !(broker instanceof Part.Unreachable) && !(database instanceof Part.Unreachable);
    }
}
