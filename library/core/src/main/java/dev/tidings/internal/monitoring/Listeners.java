package dev.tidings.internal.monitoring;

import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes events to all listeners, and catches their exceptions. Thread-safe. */
public final class Listeners implements TidingsListener {

    public static final Listeners NONE = new Listeners(List.of());

    private static final Logger log = LoggerFactory.getLogger(TidingsListener.class);

    private final List<TidingsListener> all;
    private final FailurePauses faults = new FailurePauses(Duration.ZERO, Duration.ZERO);

    private Listeners(List<TidingsListener> all) {
        this.all = all;
    }

    public static Listeners of(Collection<? extends TidingsListener> all) {
        return all.isEmpty() ? NONE : new Listeners(List.copyOf(all));
    }

    /** Returns whether there are listeners. Otherwise callers need no measurements and no events. */
    public boolean isActive() {
        return !all.isEmpty();
    }

    @Override
    public void brokerChosen(String system) {
        tell(listener -> listener.brokerChosen(system));
    }

    @Override
    public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
        tell(listener -> listener.published(message, outcome, took));
    }

    @Override
    public void delivered(IncomingMessage message) {
        tell(listener -> listener.delivered(message));
    }

    @Override
    public void attempted(EndedAttempt attempt) {
        tell(listener -> listener.attempted(attempt));
    }

    @Override
    public void stored(IncomingMessage message, Failure failure) {
        tell(listener -> listener.stored(message, failure));
    }

    @Override
    public void sampled(Sample sample) {
        tell(listener -> listener.sampled(sample));
    }

    @SuppressWarnings("CatchingUnchecked") // an Error of a listener must not cost a message
    private void tell(Consumer<TidingsListener> event) {
        for (var listener : all) {
            try {
                event.accept(listener);
            } catch (Throwable e) {
                FaultLog.tell(() -> log.warn(
                        "listener {} failed: {}", listener.getClass().getName(), e.toString(), faults.unknownStack(e)));
            }
        }
    }
}
