package dev.tidings.operations.doctor;

import dev.tidings.TidingsException;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.access.BrokerReason;
import dev.tidings.operations.access.DatabaseReason;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** The findings of several checks. A check that fails does not stop the others. */
final class Examination {

    private final List<Finding> findings;
    private final String service;

    Examination() {
        this(new ArrayList<>(), "");
    }

    private Examination(List<Finding> findings, String service) {
        this.findings = findings;
        this.service = service;
    }

    /** Returns a view that adds to the same findings, and marks them as those of this service. */
    Examination of(String service) {
        return new Examination(findings, service);
    }

    /** Adds the findings of a service's health. They replace what instances have noted about the same subjects. */
    void runInsteadOfNotes(Check check) {
        var found = look(check);
        for (var told : found) {
            var kind = told.kind();
            if (kind != null
                    && kind.source() == TroubleKind.Source.INSTANCE
                    && !told.subject().isEmpty())
                findings.removeIf(noted -> noted.kind() == kind
                        && !noted.service().isEmpty()
                        && noted.subject().equals(told.subject()));
        }
        findings.addAll(found);
    }

    void add(List<Finding> found) {
        findings.addAll(found);
    }

    List<Finding> findings() {
        return List.copyOf(findings);
    }

    void run(Collection<? extends Check> checks) {
        checks.forEach(this::run);
    }

    /** @return the findings of this check */
    List<Finding> run(Check check) {
        var found = look(check);
        for (var each : found) findings.add(each.in(service));
        return found;
    }

    /** Asks a question that the checks depend on. If it fails, adds a finding and returns {@code otherwise}. */
    <T> T ask(String about, Question<T> question, T otherwise) {
        try {
            return question.answer();
        } catch (SQLException e) {
            findings.add(unable(about, e).in(service));
            return otherwise;
        } catch (TidingsException e) {
            findings.add(unable(about, e).in(service));
            return otherwise;
        }
    }

    interface Question<T> {
        T answer() throws SQLException;
    }

    private static List<Finding> look(Check check) {
        try {
            return check.look();
        } catch (SQLException e) {
            return List.of(unable(check.about(), e));
        } catch (TidingsException e) {
            return List.of(unable(check.about(), e));
        } catch (IOException | TimeoutException e) {
            return List.of(
                    unable(check.about(), BrokerReason.of(e), "Try again. If it fails again, see the broker's log."));
        } catch (RuntimeException e) { // an unexpected row must not hide the findings of other checks
            return List.of(fault(check.about(), e));
        }
    }

    private static Finding unable(String about, TidingsException failure) {
        var refused = DatabaseReason.behind(failure);
        return refused == null ? fault(about, failure) : unable(about, refused);
    }

    private static Finding fault(String about, RuntimeException failure) {
        return unable(about, failure.toString(), "This is an error in the tool. Please report it.");
    }

    private static Finding unable(String about, SQLException failure) {
        return unable(about, DatabaseReason.of(failure), DatabaseReason.remedy(failure));
    }

    private static Finding unable(String about, String reason, String remedy) {
        return Finding.error("check-failed", about, "cannot be checked: " + reason, remedy);
    }
}
