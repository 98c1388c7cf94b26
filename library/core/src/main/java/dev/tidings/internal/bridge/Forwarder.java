package dev.tidings.internal.bridge;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.EventRefusedException;
import dev.tidings.Message;
import dev.tidings.RawData;
import dev.tidings.RetryAfter;
import dev.tidings.Sink;
import dev.tidings.internal.handler.Bookkeeper;
import dev.tidings.internal.handler.NotForwardedException;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.subscription.RetryPolicy;
import dev.tidings.internal.subscription.RoutePattern;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageFormat;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of a queue that forwards. Each returns when its sink has confirmed, and only then does the transaction take
 * a connection to note the event in the inbox. Thread-safe.
 */
final class Forwarder {

    private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(30);
    private static final int DEEPEST_CAUSE = 20;

    final SinkBreaker breaker;
    private final Consumer<Message<?>> whenSending;
    private final RetryPolicy policy;
    private final Duration timeout;
    private final MessageFormat format;
    private final OtherBrokers brokers;
    private final Environment environment;

    Forwarder(
            QueueSubscription subscription,
            MessageFormat format,
            OtherBrokers brokers,
            Consumer<Message<?>> whenSending,
            Environment environment) {
        this.whenSending = whenSending;
        this.breaker = new SinkBreaker(subscription.queue(), environment);
        this.policy = subscription.retryPolicy();
        this.timeout = requireNonNullElse(subscription.timeout(), USUAL_TIMEOUT);
        this.format = format;
        this.brokers = brokers;
        this.environment = environment;
    }

    Bookkeeper handlerOf(RoutePattern pattern, Sink sink) {
        return (message, incoming, tx) -> {
            var raw = message.withData((RawData) message.data());
            var event = new OutgoingEvent(raw, incoming, pattern.exchange(), format, brokers);
            Consumer<Throwable> whenStuck = stuck -> {
                breaker.failed(raw, stuck, Duration.ZERO);
                breaker.expect(raw, timeout);
            };
            whenSending.accept(raw);
            var failure = new TimedSend(timeout, whenStuck, environment).failureOf(sink, event);
            if (failure != null) {
                HiddenTexts.hideData(failure, raw.data(), raw.subject());
                throw judged(raw, failure);
            }
            breaker.answered(raw);
        };
    }

    private NotForwardedException judged(Message<?> message, Throwable failure) {
        if (causeOf(failure, EventRefusedException.class) != null
                || policy.afterUncounted(failure).isEmpty()) {
            breaker.answered(message);
            return new NotForwardedException(failure, null);
        }
        var asked = causeOf(failure, RetryAfter.class);
        var backoff = policy.backoffFor(failure);
        var failingFor = breaker.failed(message, failure, asked == null ? Duration.ZERO : asked.delay());
        // An open breaker needs due messages to test the sink with.
        var grown =
                breaker.isClosed() ? Collections.min(List.of(failingFor.dividedBy(4), backoff.max())) : Duration.ZERO;
        var delay = Collections.max(List.of(backoff.initial(), asked == null ? grown : asked.delay()));
        breaker.expect(message, delay);
        return new NotForwardedException(asked == null ? failure : asked, delay);
    }

    private static <T> @Nullable T causeOf(Throwable failure, Class<T> wanted) {
        int depth = 0;
        for (var cause = failure; cause != null && depth < DEEPEST_CAUSE; cause = cause.getCause(), depth++)
            if (wanted.isInstance(cause)) return wanted.cast(cause);
        return null;
    }
}
