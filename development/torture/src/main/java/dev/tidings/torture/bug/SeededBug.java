package dev.tidings.torture.bug;

import dev.tidings.torture.bank.WorkerSettings;
import dev.tidings.torture.world.Transport;
import java.util.List;
import java.util.Locale;

/** A known defect that tests plant when they build a process. Each is a constant of an enum in this package. */
public interface SeededBug {

    String name();

    /** Returns a short description of the defect. */
    String what();

    /** Returns the hazard in the design that the defect violates, such as {@code H1}. */
    String hazard();

    /** Returns the kinds of faults that reveal the defect; empty if it needs none. */
    List<String> faults();

    DefectPatch planting();

    /** Returns the transport on which the defect is planted. */
    default Transport transport() {
        return Transport.RABBITMQ;
    }

    /** Returns the name for {@code --bugs}. */
    default String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the defect shows only if transfers kill their consumers. */
    default boolean isDeadly() {
        return false;
    }

    /** Returns the defect of this process. */
    static DefectPatch planted() {
        return planting(System.getProperty(WorkerSettings.BUG, ""));
    }

    /** @param word name of the defect; empty for none */
    static DefectPatch planting(String word) {
        return word.isEmpty() ? DefectPatch.NONE : SeededBugs.named(word).planting();
    }
}
