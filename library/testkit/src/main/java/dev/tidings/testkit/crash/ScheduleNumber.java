package dev.tidings.testkit.crash;

/**
 * The number of a schedule. Its millions select the order in which threads run, and the rest selects the mishap. From 1
 * on, the rest is the point at which a process dies. From {@link #DISTURBED} on, it is a random {@linkplain Disturbance
 * disturbance}.
 */
record ScheduleNumber(long value) {

    static final int UNDISTURBED = 0;

    private static final int INTERLEAVING = 1_000_000;
    private static final int DISTURBED = 900_000;
    static final int MOST_LOTS = 1_000;

    ScheduleNumber {
        if (value < 0) throw new IllegalArgumentException("a schedule's number must not be negative: " + value);
    }

    static ScheduleNumber undisturbed(int interleaving) {
        return new ScheduleNumber((long) interleaving * INTERLEAVING);
    }

    /** @param point 1-based */
    ScheduleNumber diesAt(int point) {
        if (point >= DISTURBED)
            throw new IllegalStateException("the service makes too many port calls for a crash matrix");
        return new ScheduleNumber(value - what() + point);
    }

    /** @param lot 0-based */
    ScheduleNumber disturbed(Disturbance kind, int lot) {
        return new ScheduleNumber(value - what() + DISTURBED + (long) kind.code() * MOST_LOTS + lot);
    }

    private int what() {
        return (int) (value % INTERLEAVING);
    }

    /** Returns the point of death; {@link Integer#MAX_VALUE} if there is none. */
    int point() {
        return what() < DISTURBED && what() > UNDISTURBED ? what() : Integer.MAX_VALUE;
    }

    Disturbance disturbance() {
        return what() < DISTURBED ? Disturbance.NONE : Disturbance.of((what() - DISTURBED) / MOST_LOTS);
    }

    /** Returns the seed. Until its point of death, a schedule equals the undisturbed one. */
    long seed() {
        return what() < DISTURBED ? value - what() : value;
    }

    @Override
    public String toString() {
        return "#" + value;
    }
}
