package dev.tidings.internal.subscription;

import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.internal.text.QueueAdvice;

/**
 * The checks of a subscription as a whole. Each throws a {@link ConfigurationException}.
 *
 * @param batch the size that applies, also if the settings name none
 */
public record SubscriptionRules(String queue, DeclaredHandlers handlers, ConsumerSettings settings, int batch) {

    /** The prefetch is twice this, and has 16 bits on the wire. */
    private static final int HIGHEST_CONCURRENCY = 32_767;

    /** An AMQP short string holds 255 bytes. {@code .dlq} and a few more are reserved. */
    private static final int LONGEST_QUEUE_NAME = 240;

    void requireValid() {
        if (!Correlation.isValidId(queue) || queue.length() > LONGEST_QUEUE_NAME || queue.startsWith("amq."))
            throw new ConfigurationException("Invalid queue name '" + queue + "'. Use up to " + LONGEST_QUEUE_NAME
                    + " visible ASCII characters that do not begin with amq.");
        if (settings.threads() < 1 || settings.threads() > HIGHEST_CONCURRENCY)
            throw invalid("concurrency must be 1 to " + HIGHEST_CONCURRENCY + ", not " + settings.threads() + ".");
        requireCompatible();
    }

    private void requireCompatible() {
        var batched = settings.batch() == 0 ? "a handler that takes a list" : "batched";
        if (batch > 1 && !settings.once() && !settings.isOwn())
            throw invalid(batched + " and atLeastOnce exclude each other, because a batch that is tried again needs the"
                    + " inbox. Remove one.");
        if (settings.asksForOrder() && !settings.once())
            throw invalid("ordered and atLeastOnce exclude each other, because a duplicate would be handled out of"
                    + " order. Remove one.");
        if (handlers.hasIntents() && batch > 1)
            throw invalid("answerWithIntent and " + batched
                    + " exclude each other, because a batch commits only once. Remove one.");
        if (settings.breaker() != null && batch > 1)
            throw invalid("circuitBreaker and " + batched
                    + " exclude each other, because a batch is for handlers that call no"
                    + " other service. Remove one.");
    }

    /** A batch may run a handler twice, so the application must ask for it. */
    public void requireBatchesAreWanted() {
        if (settings.batch() == 0 && handlers.takesLists() && handlers.takesSingleMessages())
            throw invalid("one handler takes a list, and another takes single messages. Give them a queue each. "
                    + QueueAdvice.toContinue(queue) + ". If all"
                    + " change only the database, you can call batched(…) last, or set the queue's property batched.");
    }

    ConfigurationException invalid(String why) {
        return new ConfigurationException("Subscription " + queue + ": " + why);
    }
}
