package dev.tidings.console.overview;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Tone;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.doctor.Finding.Severity;
import dev.tidings.operations.flow.ServiceFlow;
import dev.tidings.operations.sample.Sample;
import java.util.LinkedHashMap;
import java.util.List;

/** The model of the page Overview. */
public record Overview(Sample sample) {

    private static final int SHOWN = 5;
    private static final int FOLDED = 25;

    /** The answer to the page's question, in one line and its explanation. */
    public record Verdict(Tone tone, String icon, String title, String text) {}

    /** Findings of one kind. A service that is down must not push all other findings off the screen. */
    public record Group(String id, List<Finding> shown, List<Finding> folded, int omitted) {

        /** Returns whether the first finding has already given the same advice. */
        public boolean repeats(Finding finding) {
            var first = shown.getFirst();
            return !first.equals(finding)
                    && Remedy.of(first).advice().equals(Remedy.of(finding).advice());
        }
    }

    /** Says that all is well only if each server has answered just now. */
    public Verdict verdict() {
        long errors =
                count(sample.findings(), Severity.ERROR) + sample.outages().size();
        long warnings = count(sample.findings(), Severity.WARNING);
        if (errors > 0) {
            var rest = warnings == 0
                    ? ""
                    : "There " + (warnings == 1 ? "is" : "are") + " also " + Formats.plural(warnings, "warning") + ". ";
            return new Verdict(
                    Tone.ERROR,
                    "error",
                    Formats.plural(errors, "problem") + (errors == 1 ? " needs" : " need") + " you now",
                    rest + (errors + warnings == 1 ? "The finding below says what to do." : "Begin at the top."));
        }
        if (warnings > 0)
            return new Verdict(
                    Tone.WARNING,
                    "warning",
                    Formats.plural(warnings, "warning"),
                    "The services work, but something needs a look.");
        if (!sample.isCurrent())
            return new Verdict(
                    Tone.NEUTRAL, "clock", "Checking", "The findings appear as soon as the servers have answered.");
        return new Verdict(Tone.OK, "ok", "Nothing is late or broken", checked());
    }

    private String checked() {
        var services = Formats.plural(sample.flow().services().size(), "service");
        return sample.hasBroker()
                ? "Checked " + services + ", "
                        + Formats.plural(sample.flow().queues().size(), "queue") + " and the broker."
                : "Checked the tables of " + services + ". The broker was not checked.";
    }

    public List<Group> groups() {
        var byKind = sample.findings().stream()
                .collect(groupingBy(
                        each -> (each.kind() == null ? each.code() : each.kind().code()) + "-" + each.severity(),
                        LinkedHashMap::new,
                        toList()));
        return byKind.entrySet().stream()
                .map(each -> group(each.getKey(), each.getValue()))
                .toList();
    }

    private static Group group(String id, List<Finding> all) {
        int shown = all.size() <= SHOWN + 1 ? all.size() : SHOWN;
        int listed = Math.min(all.size(), SHOWN + FOLDED);
        return new Group(id, all.subList(0, shown), all.subList(shown, listed), all.size() - listed);
    }

    public long count(ServiceFlow service, Severity severity) {
        return count(sample.findingsOf(service.name()), severity);
    }

    private static long count(List<Finding> findings, Severity severity) {
        return findings.stream().filter(each -> each.severity() == severity).count();
    }

    /** Returns the services that have recorded nothing about themselves. */
    public List<String> unrecorded() {
        return sample.flow().services().stream()
                .filter(each -> !each.isRecorded())
                .map(ServiceFlow::name)
                .toList();
    }
}
