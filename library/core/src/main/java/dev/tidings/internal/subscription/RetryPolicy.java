package dev.tidings.internal.subscription;

import dev.tidings.Backoff;
import dev.tidings.RetryAfter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a message is tried again, by the exception of its handler. The rule of the nearest class applies: first
 * the classes of the exception itself, then those of its causes. Immutable.
 */
public record RetryPolicy(Backoff usual, List<Rule> rules) {

    private static final int DEEPEST_CAUSE = 20;
    private static final int MOST_DEATHS = 10;

    public static final RetryPolicy DEFAULT = new RetryPolicy(Backoff.exponential(Duration.ofSeconds(1)), List.of());

    public RetryPolicy {
        rules = List.copyOf(rules);
    }

    /** @param backoff for this class of failure and those below it */
    public record Rule(Class<? extends Throwable> failure, Backoff backoff) {}

    public RetryPolicy usual(Backoff backoff) {
        return new RetryPolicy(backoff, rules);
    }

    public RetryPolicy on(Class<? extends Throwable> failure, Backoff backoff) {
        var more = new ArrayList<>(rules);
        more.removeIf(rule -> rule.failure().equals(failure));
        more.add(new Rule(failure, backoff));
        return new RetryPolicy(usual, more);
    }

    /** Returns the delay before the next attempt, or empty if the message becomes a dead letter. */
    public Optional<Duration> after(Throwable failure, int attempts, RandomGenerator random) {
        var backoff = backoffFor(failure);
        if (failure instanceof RetryAfter said)
            return attempts < backoff.attempts() ? Optional.of(said.delay()) : Optional.empty();
        return backoff.after(attempts, random);
    }

    /**
     * As {@link #after}, for an attempt that does not count. Only a rule without retries ends the attempts, and the
     * delay is at least the usual first one.
     */
    public Optional<Duration> afterUncounted(Throwable failure) {
        var rule = ruleFor(failure);
        if (rule != null && rule.backoff().attempts() == 1) return Optional.empty();
        return Optional.of(
                failure instanceof RetryAfter said && said.delay().compareTo(usual.initial()) > 0
                        ? said.delay()
                        : usual.initial());
    }

    /** Returns whether the retries are used up. False if the policy grants none, or the handler has chosen the delay. */
    public boolean hasRunOut(Throwable failure, int attempts) {
        int granted = backoffFor(failure).attempts();
        return granted > 1 && attempts >= granted && !(failure instanceof RetryAfter);
    }

    /**
     * Returns how many attempts in a row may end with their process. The limit is 10, even if a handler may fail more
     * often.
     */
    public int mostDeaths() {
        return Math.min(usual.attempts(), MOST_DEATHS);
    }

    public Backoff backoffFor(Throwable failure) {
        var rule = ruleFor(failure);
        return rule == null ? usual : rule.backoff();
    }

    private @Nullable Rule ruleFor(Throwable failure) {
        int depth = 0;
        for (Throwable cause = failure; cause != null && depth < DEEPEST_CAUSE; cause = cause.getCause(), depth++) {
            var rule = nearest(cause.getClass());
            if (rule != null) return rule;
        }
        return null;
    }

    private @Nullable Rule nearest(Class<?> thrown) {
        Rule nearest = null;
        for (var rule : rules)
            if (rule.failure().isAssignableFrom(thrown)
                    && (nearest == null || nearest.failure().isAssignableFrom(rule.failure()))) nearest = rule;
        return nearest;
    }
}
