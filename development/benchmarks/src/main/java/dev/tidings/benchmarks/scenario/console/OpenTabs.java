package dev.tidings.benchmarks.scenario.console;

import dev.tidings.benchmarks.contender.BenchException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Visible tabs of the console, each of which polls at the interval that its page asks for. */
final class OpenTabs {

    /** The first polls are spread over the usual interval. */
    private static final Duration SPREAD = Duration.ofSeconds(5);

    private final ConsoleClient client;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final List<FutureTask<Integer>> tabs = new ArrayList<>();

    OpenTabs(ConsoleClient client, List<ConsolePage> pages) {
        this.client = client;
        for (var page : pages) {
            var delay = SPREAD.multipliedBy(tabs.size()).dividedBy(pages.size());
            var tab = new FutureTask<>(() -> poll(page, delay));
            tabs.add(tab);
            Thread.ofVirtual().name("tab").start(tab);
        }
    }

    private int poll(ConsolePage page, Duration delay) throws IOException, InterruptedException {
        int polls = 0;
        for (long due = System.nanoTime() + delay.toNanos();
                !closed.await(due - System.nanoTime(), TimeUnit.NANOSECONDS);
                polls++) due = System.nanoTime() + client.poll(page).toNanos();
        return polls;
    }

    /** Closes the tabs, and returns how often they have polled. */
    int end() throws InterruptedException {
        closed.countDown();
        try {
            int polls = 0;
            for (var tab : tabs) polls += tab.get();
            return polls;
        } catch (ExecutionException e) {
            throw new BenchException("A tab failed: " + e.getCause());
        }
    }
}
