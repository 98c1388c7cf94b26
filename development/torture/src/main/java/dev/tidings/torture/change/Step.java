package dev.tidings.torture.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * One change of a history.
 *
 * @param crashes whether a process is killed in the middle
 */
record Step(Change change, Rollout rollout, boolean crashes) {

    enum Rollout {
        /** New instances replace the old ones, one by one. */
        ROLLING,
        /** All instances stop, and the new ones meet a backlog. */
        RESTART,
        /** One new instance runs beside the old ones, and is withdrawn. */
        CANARY,
        /** A rolling deployment ends, and another one undoes it. */
        ROLLBACK,
        /** A restart is undone while its backlog moves. */
        ABORTED
    }

    /** Returns each change once. Most of them stay, so that the service gets a past. */
    static List<Step> round(Random random) {
        var steps = new ArrayList<Step>();
        for (var change : Change.shuffled(List.of(Change.values()), random)) {
            var rollout = Rollout.values()[random.nextInt(7) % Rollout.values().length];
            boolean moves = Set.of(Change.RENAME, Change.SPLIT, Change.SPLIT_HANDLER, Change.MERGE)
                    .contains(change);
            steps.add(new Step(change, rollout, random.nextInt(moves ? 5 : 40) == 0));
        }
        return steps;
    }
}
