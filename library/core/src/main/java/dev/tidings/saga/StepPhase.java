package dev.tidings.saga;

/** The progress of one step of a saga. */
public enum StepPhase {
    /** The command was sent, or the step waits. */
    RUNNING,
    /** The step is done. */
    DONE,
    /** The step did not run, because its condition was false. Or it waited, and the saga failed meanwhile. */
    SKIPPED,
    /** The participant refused the step and changed nothing. Or a wait has failed. */
    REFUSED,
    /** The step may have taken effect: no reply came in time, or the participant has changed something and refused. */
    UNKNOWN,
    /** The command that undoes the step was sent. */
    COMPENSATING,
    /** The step is undone. */
    COMPENSATED
}
