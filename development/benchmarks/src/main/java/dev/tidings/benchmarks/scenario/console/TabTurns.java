package dev.tidings.benchmarks.scenario.console;

import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.Stage;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The turns of a subscriber that works at a full queue, beside open tabs of the console or none. */
final class TabTurns {

    /** A turn finds this many times the messages of the best turn. */
    private static final double RESERVE = 1.5;

    private static final int PORTIONS = 40;

    private final double seconds;
    private final Queue queue;
    private final WorkerProcess worker;
    private final ConsoleProcess console;
    private final ConsoleClient client;
    private long most;

    /** The subscriber's queue and inbox. */
    record Queue(Stage stage, DatabaseStage database, Contender filler) {}

    /** What the console has done and used in each second of a turn. */
    record Use(double polls, double jvmMillis, double sessionMillis) {}

    TabTurns(double seconds, Queue queue, WorkerProcess worker, ConsoleProcess console) throws IOException {
        this.seconds = seconds;
        this.queue = queue;
        this.worker = worker;
        this.console = console;
        this.client = console.logIn();
    }

    /** The tabs first poll without a pause. At their own pace, the console's code would be compiled for an hour. */
    void warmUp(List<ConsolePage> tabs) throws Exception {
        long end = System.nanoTime() + (long) (seconds / 2 * 1e9);
        do for (var page : tabs) client.poll(page);
        while (System.nanoTime() < end);
        take(List.of(), new ArrayList<>());
    }

    /** @param uses gets the console's part of the turn */
    Measurement take(List<ConsolePage> pages, List<Use> uses) throws Exception {
        fill();
        queue.database().forgetInboxes();
        var before = console.cpu();
        long began = System.nanoTime();
        var tabs = new OpenTabs(client, pages);
        Measurement measured;
        int polls;
        try {
            measured = worker.consumeFor(seconds);
        } finally {
            polls = tabs.end();
        }
        double took = (System.nanoTime() - began) / 1e9;
        var cpu = console.cpu().since(before);
        uses.add(new Use(polls / took, cpu.jvmNanos() / 1e6 / took, cpu.sessionNanos() / 1e6 / took));
        most = Math.max(most, (long) (measured.rate() * seconds));
        queue.stage().purge();
        return measured;
    }

    /** Publishes for at most a turn; for a quarter of that while the subscriber's rate is unknown. */
    private void fill() throws Exception {
        long published = 0;
        for (int i = 0; most == 0 ? i < PORTIONS / 4 : i < PORTIONS && published < RESERVE * most; i++) {
            var portion = new Tally();
            queue.filler().publish(new Pace(seconds / PORTIONS, 0), portion);
            published += portion.messages();
        }
    }
}
