package dev.tidings.deadletter;

/** The speed of a replay, and the share of new failures that stops it. Immutable: each setter returns a new pace. */
public final class ReplayPace {

    /** 500 messages a second; stops if more than a tenth have failed again. */
    public static final ReplayPace DEFAULT = new ReplayPace(500, 0.1);

    private final int perSecond;
    private final double stopAbove;

    private ReplayPace(int perSecond, double stopAbove) {
        if (perSecond < 1) throw new IllegalArgumentException("perSecond must be at least 1: " + perSecond);
        if (!(stopAbove >= 0 && stopAbove <= 1))
            throw new IllegalArgumentException("stopAbove must be within 0 and 1: " + stopAbove);
        this.perSecond = perSecond;
        this.stopAbove = stopAbove;
    }

    /** Returns how many messages are replayed each second at most. */
    public int perSecond() {
        return perSecond;
    }

    /** Returns the share of new failures that stops the replay. */
    public double stopAbove() {
        return stopAbove;
    }

    /** Sets how many messages are replayed each second at most. Default 500. */
    public ReplayPace perSecond(int perSecond) {
        return new ReplayPace(perSecond, stopAbove);
    }

    /**
     * Sets the share of new failures that stops the replay, 0 to 1. With 0.1, the default, it stops if more than a
     * tenth have failed again; with 1, never.
     */
    public ReplayPace stopAbove(double stopAbove) {
        return new ReplayPace(perSecond, stopAbove);
    }
}
