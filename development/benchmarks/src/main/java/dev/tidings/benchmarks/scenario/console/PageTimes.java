package dev.tidings.benchmarks.scenario.console;

import static dev.tidings.benchmarks.report.Measurement.UNKNOWN;

import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;

/** Times the pages of a console, one request after the other. */
record PageTimes(ConsoleProcess console, ConsoleClient client, int loads) {

    private interface Request {
        void send() throws IOException, InterruptedException;
    }

    Competitor of(ConsolePage page) {
        return new Competitor(page.name(), "/" + page.address(), () -> time(() -> client.load(page)));
    }

    Competitor ofSample() {
        return new Competitor(
                "a new sample",
                "an action, then the overview until it is current",
                () -> time(() -> {
                    client.act();
                    client.load(ConsolePage.OVERVIEW);
                }));
    }

    private Measurement time(Request request) throws IOException, InterruptedException, SQLException {
        var before = console.cpu();
        var nanos = new long[loads];
        for (int i = 0; i < loads; i++) {
            long began = System.nanoTime();
            request.send();
            nanos[i] = System.nanoTime() - began;
        }
        long cpu = console.cpu().since(before).nanos();
        Arrays.sort(nanos);
        long all = Arrays.stream(nanos).sum();
        return new Measurement(
                loads, all, nanos[loads / 2], UNKNOWN, UNKNOWN, nanos[loads - 1], UNKNOWN, cpu, UNKNOWN, UNKNOWN);
    }
}
