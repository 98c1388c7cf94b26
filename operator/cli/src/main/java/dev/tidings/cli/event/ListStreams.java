package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Table;
import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.event.EventJson;
import dev.tidings.postgres.internal.inspection.EventInspection.Stream;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "streams",
        description = "Lists streams with the number of their events.",
        mixinStandardHelpOptions = true)
final class ListStreams implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Option(names = "--type", paramLabel = "TYPE", description = "Only streams of this type, for example order.")
    private @Nullable String type;

    @Option(
            names = "--after",
            paramLabel = "STREAM",
            converter = StreamConverter.class,
            description = "Continue after this stream, the last one of the previous page.")
    private @Nullable StreamId after;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of streams. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ListStreams(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        if (limit < 1) throw store.wrong("--limit must be 1 or more.");
        return store.withEach(service -> list(service.store()));
    }

    private int list(StoreInspection inspected) {
        if (after != null) store.requireOneSchema("--after");
        var streams = inspected.events().streams(type, after, limit);
        if (json) store.printJson(EventJson.streams(streams));
        else if (streams.isEmpty()) store.print("There are no such streams in schema " + inspected.schema() + ".");
        else store.print(table(streams));
        return Exit.DONE;
    }

    private static Table table(List<Stream> streams) {
        var table = new Table("STREAM", "VERSION");
        for (var stream : streams) table.row(stream.id(), stream.version());
        return table;
    }
}
