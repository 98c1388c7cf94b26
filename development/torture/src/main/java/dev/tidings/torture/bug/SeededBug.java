package dev.tidings.torture.bug;

import dev.tidings.torture.bank.WorkerSettings;
import dev.tidings.torture.fault.Faults;
import dev.tidings.torture.world.Transport;
import java.util.List;
import java.util.function.Supplier;

/**
 * A known defect that tests plant when they build a process.
 *
 * @param word the name for {@code --bugs}
 * @param hazard the hazard that the defect violates, such as {@code H1}
 * @param faults the kinds of faults that reveal the defect; empty if it needs none
 * @param isDeadly whether the defect shows only if transfers kill their consumers
 */
public record SeededBug(
        String word,
        String what,
        String hazard,
        List<String> faults,
        Supplier<DefectPatch> patch,
        Transport transport,
        boolean isDeadly) {

    static SeededBug of(String word, String what, String hazard, String faults, Supplier<DefectPatch> patch) {
        return new SeededBug(word, what, hazard, Faults.words(faults), patch, Transport.RABBITMQ, false);
    }

    static SeededBug onKafka(String word, String what, String hazard, String faults, Supplier<DefectPatch> patch) {
        return new SeededBug(word, what, hazard, Faults.words(faults), patch, Transport.KAFKA, false);
    }

    static SeededBug onPostgres(String word, String what, String hazard, String faults, Supplier<DefectPatch> patch) {
        return new SeededBug(word, what, hazard, Faults.words(faults), patch, Transport.POSTGRES, false);
    }

    SeededBug deadly() {
        return new SeededBug(word, what, hazard, faults, patch, transport, true);
    }

    public DefectPatch planting() {
        return patch.get();
    }

    /** Returns the defect of this process. */
    public static DefectPatch planted() {
        return planting(System.getProperty(WorkerSettings.BUG, ""));
    }

    /** @param word name of the defect; empty for none */
    public static DefectPatch planting(String word) {
        return word.isEmpty() ? DefectPatch.NONE : SeededBugs.named(word).planting();
    }

    @Override
    public String toString() {
        return word;
    }
}
