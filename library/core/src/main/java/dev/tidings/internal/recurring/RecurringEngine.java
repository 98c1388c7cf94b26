package dev.tidings.internal.recurring;

import dev.tidings.ConfigurationException;
import dev.tidings.Recurring;
import dev.tidings.ReplyType;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.text.Advice;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the recurring messages of an application, each on a thread of its own. Thread-safe. */
public final class RecurringEngine {

    private final Map<String, Ticker> tickers = new HashMap<>();
    private final List<BackgroundTask> tasks = new ArrayList<>();

    /** The parts of the application that the engine uses. */
    public record Parts(URI source, UnitOfWork unitOfWork, HandlerWatch watch, Environment environment) {}

    /** @throws ConfigurationException if a name is used twice, a type is a reply, or no store keeps the positions */
    public RecurringEngine(List<Recurring> all, @Nullable StoreParts store, Parts parts) {
        for (var recurring : all) {
            var name = recurring.name();
            if (recurring.type().isAnnotationPresent(ReplyType.class))
                throw new ConfigurationException("Recurring message " + name + " has the reply "
                        + recurring.type().getName() + " as its type. Use an event or a command.");
            var ticker = new Ticker(recurring, positions(store, name), parts);
            if (tickers.put(name, ticker) != null)
                throw new ConfigurationException("Two recurring messages have the name " + name + ". Rename one.");
            var setbacks = new FailurePauses(Duration.ofSeconds(1), Duration.ofSeconds(10));
            tasks.add(BackgroundTask.of("tidings-recurring-" + name, parts.environment(), setbacks, ticker));
        }
    }

    private static Recurrences positions(@Nullable StoreParts store, String name) {
        if (store == null)
            throw new ConfigurationException("Recurring message " + name + " needs a store. " + Advice.addStore());
        return store.recurrences();
    }

    public void start() {
        tasks.forEach(BackgroundTask::start);
    }

    /** Prevents further ticks and returns at once. */
    public void stop() {
        tasks.forEach(BackgroundTask::stop);
    }

    /** Waits for the ticks under way, and then interrupts them. Another instance or the next start publishes those. */
    public void awaitEnd(Supplier<Duration> left) {
        try {
            for (var task : tasks) task.awaitEnd(left.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        tickers.values().forEach(Ticker::cancel);
        tasks.forEach(BackgroundTask::interrupt);
    }

    /** Returns the reason for each recurring message that cannot publish its tick, by name. */
    public Map<String, String> failures() {
        var reasons = new TreeMap<String, String>();
        tickers.forEach((name, ticker) -> {
            var reason = ticker.failure();
            if (reason != null) reasons.put(name, reason);
        });
        return reasons;
    }
}
