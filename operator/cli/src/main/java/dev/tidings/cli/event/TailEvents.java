package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.EventJson;
import java.util.List;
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
        return store.withServices(this::tail);
    }

    /** Each schema has its own positions, so the schemas take turns with one page each. */
    private int tail(List<Service> services) throws InterruptedException {
        long[] positions = services.stream()
                .mapToLong(service -> Math.max(0, service.store().events().newest() - last))
                .toArray();
        while (store.printed()) {
            boolean anyNew = false;
            for (int i = 0; i < positions.length; i++) {
                var page = services.get(i).store().events().pageAfter(positions[i], PAGE);
                if (page.isEmpty()) continue;
                store.turnTo(services.get(i));
                page.forEach(this::print);
                positions[i] = page.getLast().position();
                anyNew = true;
            }
            if (anyNew) continue;
            if (!follow) break;
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        return Exit.DONE;
    }

    private void print(EventRecord event) {
        if (json) store.printJsonLine(EventJson.event(event));
        else store.print(line(event));
    }

    private static String line(EventRecord event) {
        var content = event.content();
        return content.time() + "  " + event.stream() + "@" + event.version() + "  " + content.type() + "  "
                + content.data();
    }
}
