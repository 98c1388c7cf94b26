package dev.tidings;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The number of attempts and the delays between them. Delays grow by a factor up to a maximum, and are partly random.
 * Immutable: each setter returns a new backoff, or throws an {@link IllegalArgumentException} if the value is out of
 * range.
 */
public final class Backoff {

    /** A longer delay is probably a wrong unit. */
    private static final Duration LONGEST = Duration.ofDays(366);

    private static final int MOST_ATTEMPTS = 10_000;

    private final Duration initial;
    private final double multiplier;
    private final Duration max;
    private final double jitter;
    private final int immediate;
    private final int attempts;

    private Backoff(Duration initial, double multiplier, Duration max, double jitter, int immediate, int attempts) {
        requireNonNull(initial, "initial");
        requireNonNull(max, "max");
        if (initial.isNegative() || initial.isZero())
            throw new IllegalArgumentException("initial must be positive: " + initial);
        if (!(multiplier >= 1) || Double.isInfinite(multiplier))
            throw new IllegalArgumentException("multiplier must be at least 1: " + multiplier);
        if (max.compareTo(initial) < 0)
            throw new IllegalArgumentException("max " + max + " is below initial " + initial);
        if (max.compareTo(LONGEST) > 0) throw new IllegalArgumentException("max must be at most a year: " + max);
        if (!(jitter >= 0 && jitter <= 1))
            throw new IllegalArgumentException("jitter must be within 0 and 1: " + jitter);
        if (immediate < 0) throw new IllegalArgumentException("immediate must not be negative: " + immediate);
        if (attempts < 1 || attempts > MOST_ATTEMPTS)
            throw new IllegalArgumentException("attempts must be 1 to " + MOST_ATTEMPTS + ": " + attempts);
        this.initial = initial;
        this.multiplier = multiplier;
        this.max = max;
        this.jitter = jitter;
        this.immediate = immediate;
        this.attempts = attempts;
    }

    /** Returns the first delay. */
    public Duration initial() {
        return initial;
    }

    /** Returns the factor between two delays. */
    public double multiplier() {
        return multiplier;
    }

    /** Returns the longest delay. */
    public Duration max() {
        return max;
    }

    /** Returns the random share of each delay, 0 to 1. */
    public double jitter() {
        return jitter;
    }

    /** Returns how many attempts follow the first one without a delay. */
    public int immediate() {
        return immediate;
    }

    /** Returns the number of attempts, including the first and the immediate ones. */
    public int attempts() {
        return attempts;
    }

    /**
     * Returns a backoff with eight attempts and doubling delays, each randomly shortened by up to half. The longest
     * delay is 128 times the first, and at most a year.
     */
    public static Backoff exponential(Duration initial) {
        var capped = initial.compareTo(LONGEST.dividedBy(128)) < 0 ? initial.multipliedBy(128) : LONGEST;
        return new Backoff(initial, 2, capped, 0.5, 0, 8);
    }

    /** Returns a backoff with eight attempts and the same delay between them. */
    public static Backoff fixed(Duration delay) {
        return new Backoff(delay, 1, delay, 0, 0, 8);
    }

    /** Returns a backoff with a single attempt. A message that fails then becomes a dead letter. */
    public static Backoff none() {
        return fixed(Duration.ofSeconds(1)).attempts(1);
    }

    /** Sets the first delay: above 0, and at most {@link #max()}. */
    public Backoff initial(Duration initial) {
        return new Backoff(initial, multiplier, max, jitter, immediate, attempts);
    }

    /** Sets the factor between two delays, at least 1. */
    public Backoff multiplier(double multiplier) {
        return new Backoff(initial, multiplier, max, jitter, immediate, attempts);
    }

    /** Sets the number of attempts, including the first and the immediate ones: 1 to 10,000. */
    public Backoff attempts(int attempts) {
        return new Backoff(initial, multiplier, max, jitter, immediate, attempts);
    }

    /** Sets the longest delay: at least {@link #initial()}, and at most a year. */
    public Backoff max(Duration max) {
        return new Backoff(initial, multiplier, max, jitter, immediate, attempts);
    }

    /** Sets the random share of each delay, 0 to 1. With 0.5, a delay of 8 s becomes 4 to 8 s. */
    public Backoff jitter(double jitter) {
        return new Backoff(initial, multiplier, max, jitter, immediate, attempts);
    }

    /** Sets how many attempts follow the first one without a delay, for failures that pass quickly. Default 0. */
    public Backoff immediately(int immediate) {
        return new Backoff(initial, multiplier, max, jitter, immediate, attempts);
    }

    /**
     * Returns the delay after a failed attempt: zero before an immediate attempt, empty after the last one.
     *
     * @param failed the number of the failed attempt, 1 for the first
     */
    public Optional<Duration> after(int failed, RandomGenerator random) {
        if (failed >= attempts) return Optional.empty();
        if (failed <= immediate) return Optional.of(Duration.ZERO);
        double grown = (double) initial.toNanos() * Math.pow(multiplier, failed - immediate - 1);
        double capped = Math.min(grown, (double) max.toNanos());
        return Optional.of(Duration.ofNanos((long) (capped * (1 - jitter * random.nextDouble()))));
    }
}
