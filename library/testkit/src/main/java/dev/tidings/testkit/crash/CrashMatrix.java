package dev.tidings.testkit.crash;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A test method that runs once for each schedule of a crash matrix. Its parameter is a {@link CrashSchedule}.
 *
 * <p>The test class needs a {@link TidingsTest} in a static field with {@link
 * org.junit.jupiter.api.extension.RegisterExtension}. JUnit creates a new instance of the class for each schedule.
 * Schedules run one after another.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
public @interface CrashMatrix {

    /** The number of the only schedule to run. Default: all schedules. */
    long replay() default ALL;

    /** Runs all schedules. */
    long ALL = -1;
}
