package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.postgres.StoreInspection;
import dev.tidings.spi.store.EventLog.EventRecord;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "tail",
        description = "Shows the newest events of all streams, in the order in which projections get them.",
        mixinStandardHelpOptions = true)
final class TailEvents implements Callable<Integer> {

    private static final int PAGE = 1_000;
    private static final int PAUSE_MILLIS = 500;

    @Mixin
    private final Store store;

    @Option(
            names = "--last",
            paramLabel = "N",
            defaultValue = "10",
            description = "Start up to N positions before the newest event. Default: ${DEFAULT-VALUE}.")
    private long last;

    @Option(names = "--follow", description = "Keep printing new events until you press Ctrl-C.")
    private boolean follow;

    @Option(names = "--json", description = "Print JSON, one event per line.")
    private boolean json;

    TailEvents(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        if (last < 0) throw store.wrong("--last must be 0 or more.");
        return store.with(this::tail);
    }

    private int tail(StoreInspection inspected) throws InterruptedException {
        var events = inspected.events();
        long position = Math.max(0, events.newest() - last);
        while (store.printed()) {
            var page = events.pageAfter(position, PAGE);
            for (var event : page) store.print(json ? EventText.json(event) : line(event));
            if (!page.isEmpty()) position = page.getLast().position();
            else if (follow) TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            else break;
        }
        return Exit.DONE;
    }

    private static String line(EventRecord event) {
        var content = event.content();
        return content.time() + "  " + event.stream() + "@" + event.version() + "  " + content.type() + "  "
                + content.data();
    }
}
