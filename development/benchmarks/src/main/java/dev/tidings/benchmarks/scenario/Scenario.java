package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A measurement. */
public interface Scenario {

    /** Returns the name on the command line. */
    String name();

    /** Returns a description in one line, for {@code --help}. */
    String description();

    /** Returns the default time for one contender in one round. */
    default double usualSeconds() {
        return 5;
    }

    /** Returns this scenario's rows in the table of {@code --goals}. */
    default List<Goal> goals() {
        return List.of();
    }

    /** Returns one result, or several from the same rounds. */
    List<ScenarioResult> run(BenchPlan plan) throws Exception;

    /** Hands each result over as soon as it is measured. */
    default void run(BenchPlan plan, Consumer<ScenarioResult> results) throws Exception {
        run(plan).forEach(results);
    }

    /** A scenario that measures its results one after the other. */
    interface InSteps extends Scenario {
        @Override
        void run(BenchPlan plan, Consumer<ScenarioResult> results) throws Exception;

        @Override
        default List<ScenarioResult> run(BenchPlan plan) throws Exception {
            var results = new ArrayList<ScenarioResult>();
            run(plan, results::add);
            return results;
        }
    }
}
