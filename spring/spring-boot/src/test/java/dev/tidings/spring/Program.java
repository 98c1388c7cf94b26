package dev.tidings.spring;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;

/** A generated piece of an application's transaction: one action, perhaps around further pieces. */
public record Program(Action action, int variant, List<Program> body) {

    public enum Action {
        INSERT,
        PUBLISH,
        SCHEDULE,
        APPEND,
        ENTITY_CALLBACK,
        FLUSH,
        LISTENER,
        SWALLOWED_PUBLISH,
        THROW,
        // The following have a body.
        CATCH,
        SAVEPOINT,
        ROLLBACK_TO_SAVEPOINT,
        JOINED,
        NESTED,
        NEW,
        BEFORE_COMMIT,
        AFTER_COMMIT
    }

    public static List<Program> of(long seed) {
        return steps(new SplittableRandom(seed), 3);
    }

    private static List<Program> steps(SplittableRandom random, int depth) {
        var steps = new ArrayList<Program>();
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            var choices = List.copyOf(EnumSet.range(Action.INSERT, depth == 0 ? Action.THROW : Action.AFTER_COMMIT));
            var action = random.nextInt(5) == 0 ? Action.PUBLISH : choices.get(random.nextInt(choices.size()));
            if (depth > 0 && random.nextInt(8) == 0) action = Action.ROLLBACK_TO_SAVEPOINT;
            boolean hasBody = action.compareTo(Action.CATCH) >= 0;
            steps.add(new Program(action, random.nextInt(60), hasBody ? steps(random, depth - 1) : List.of()));
        }
        return steps;
    }

    public static boolean has(List<Program> steps, Action action) {
        return steps.stream().anyMatch(step -> step.action() == action || has(step.body(), action));
    }

    @Override
    public String toString() {
        return action + "/" + variant + (body.isEmpty() ? "" : body);
    }
}
