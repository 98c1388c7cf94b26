package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.cli.text.Table;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.EventJson;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "read", description = "Shows the events of a stream with their data.", mixinStandardHelpOptions = true)
final class ReadStream implements Callable<Integer> {

    private static final int AT_ONCE = 1_000;
    private static final String JSON_END = " ]" + System.lineSeparator() + "}";

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "STREAM", converter = StreamConverter.class, description = "For example order/4711.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private StreamId stream;

    @Option(names = "--after", paramLabel = "VERSION", defaultValue = "0", description = "Continue after this version.")
    private long after;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of events. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ReadStream(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        if (limit < 1) throw store.wrong("--limit must be 1 or more.");
        return store.withOwner("stream " + stream, this::isIn, service -> read(service.store()));
    }

    private boolean isIn(Service service) {
        return !service.store().events().page(stream, 0, 1).isEmpty();
    }

    /** Prints page by page, because the events may not fit into the heap together. */
    private int read(StoreInspection inspected) {
        int printed = 0;
        long version = after;
        while (printed < limit && store.printed()) {
            var page = inspected.events().page(stream, version, Math.min(limit - printed, AT_ONCE));
            if (page.isEmpty()) break;
            if (json) printJson(page, printed == 0);
            else printTable(page, printed == 0);
            printed += page.size();
            version = page.getLast().version();
        }
        if (json) store.printExactly((printed == 0 ? jsonBegin() : "") + JSON_END + System.lineSeparator());
        else if (printed == 0) store.complain(stream + " has no events after version " + after + ".");
        return printed == 0 && after == 0 ? Exit.NOT_SO : Exit.DONE;
    }

    private void printTable(List<EventRecord> events, boolean isFirst) {
        table(events).toString().lines().skip(isFirst ? 0 : 1).forEach(store::print);
    }

    private static Table table(List<EventRecord> events) {
        var table = new Table("VERSION", "TIME", "TYPE", "DATA");
        for (var event : events)
            table.row(
                    event.version(),
                    event.content().time(),
                    event.content().type(),
                    event.content().data());
        return table;
    }

    private String jsonBegin() {
        var schema = store.currentSchema();
        var label = schema == null ? "" : "  \"schema\" : \"" + schema + "\"," + System.lineSeparator();
        return "{" + System.lineSeparator() + label + "  \"events\" : [";
    }

    private void printJson(List<EventRecord> events, boolean isFirst) {
        var array = new StringJoiner(", ", isFirst ? jsonBegin() + " " : ", ", "");
        for (var event : events)
            array.add(JsonText.indented(EventJson.event(event)).replace("\n", "\n  "));
        store.printExactly(array.toString());
    }
}
