package dev.tidings.contracts;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * The comparison of a contract with its earlier versions.
 *
 * @param change the size of the change, which decides the next version
 * @param forOldReaders the places where new messages do not fit old readers
 * @param forNewReaders the places where old messages do not fit new readers
 * @param warnings points that a person should check
 */
public record Verdict(Change change, List<Misfit> forOldReaders, List<Misfit> forNewReaders, List<String> warnings) {

    public Verdict {
        forOldReaders = List.copyOf(forOldReaders);
        forNewReaders = List.copyOf(forNewReaders);
        warnings = List.copyOf(warnings);
    }

    /**
     * Compares a contract with all earlier versions, because messages of each may still wait.
     *
     * @param earlier versions of the same type, the latest last; not empty
     */
    static Verdict of(List<Contract> earlier, Contract now) {
        var latest = earlier.getLast();
        var unrecorded = latest.version().equals(now.version()) ? List.<String>of() : Unrecorded.in(latest, now);
        if (latest.isSameAs(now)) return new Verdict(Change.NONE, List.of(), List.of(), unrecorded);
        var forOld = new LinkedHashSet<Misfit>();
        var forNew = new LinkedHashSet<Misfit>();
        var doubts = new LinkedHashSet<Doubt>();
        var shape = now.described();
        var known = latest.described();
        for (var each : earlier) {
            var before = each.described();
            // The findings of the latest version were settled then.
            var old = Fit.of(shape, before, false);
            var settledOld = Fit.of(known, before, false);
            var young = Fit.of(before, shape, true);
            var settledYoung = Fit.of(before, known, true);
            forOld.addAll(old.misfitsBeyond(settledOld));
            forNew.addAll(young.misfitsBeyond(settledYoung));
            if (before.isComplete()) doubts.addAll(old.doubtsBeyond(settledOld));
            for (var doubt : young.doubtsBeyond(settledYoung))
                if (doubt.kind() == Doubt.Kind.UNDECLARED) doubts.add(doubt);
        }
        var warnings = new ArrayList<String>();
        boolean isRouted = Routes.compare(latest, now, warnings);
        BinaryForm.compare(latest, now, warnings);
        for (var doubt : doubts) warnings.add(doubt.toString());
        warnings.addAll(unrecorded);
        warnings.addAll(Renames.between(known, shape));
        warnings.addAll(Fit.losses(shape, known));
        return new Verdict(
                change(isRouted && doubts.isEmpty(), forOld, forNew, latest, now),
                List.copyOf(forOld),
                List.copyOf(forNew),
                warnings);
    }

    private static Change change(
            boolean arrives,
            LinkedHashSet<Misfit> forOld,
            LinkedHashSet<Misfit> forNew,
            Contract latest,
            Contract now) {
        if (!arrives || !forOld.isEmpty()) return Change.MAJOR;
        if (!forNew.isEmpty()) return Change.MINOR_WITH_UPCASTER;
        return Canonical.areSame(latest.described(), now.described()) ? Change.PATCH : Change.MINOR;
    }
}
