package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import java.util.List;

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
}
