package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Table;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.EventJson;
import dev.tidings.operations.event.ProjectionReport;
import dev.tidings.operations.text.Ages;
import dev.tidings.postgres.internal.inspection.EventInspection.OpenAppend;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "projections",
        description = "Lists projections with their progress, and the streams that they have parked.",
        mixinStandardHelpOptions = true)
final class ListProjections implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ListProjections(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        return store.withEach(this::list);
    }

    private int list(Service service) {
        var all = service.store().projections().list();
        if (json) store.printJson(EventJson.projections(all));
        else if (all.isEmpty()) store.print("No projection has run with schema " + service.name() + ".");
        else print(all, ProjectionReport.holdUp(service));
        return Exit.DONE;
    }

    private void print(List<ProjectionStatus> all, @Nullable OpenAppend open) {
        var table = new Table("PROJECTION", "LIVE", "SHARD", "POSITION", "BEHIND", "AGE", "RUNS", "PARKED");
        var parked = new Table("PARKED", "STREAM", "VERSION", "WHY");
        for (var each : all) {
            for (var shard : each.shards())
                table.row(
                        each.name(),
                        each.isLive() ? "yes" : "no",
                        shard.number() + 1 + "/" + each.shards().size(),
                        shard.position(),
                        Math.max(0, each.newest() - shard.position()),
                        Ages.text(shard.age()),
                        shard.owner() == null ? "no" : "yes",
                        each.parked().size());
            for (var stream : each.parked()) parked.row(each.name(), stream.stream(), stream.version(), stream.why());
        }
        store.print(table);
        if (open != null)
            store.print("Projections wait for an open transaction that has appended events: process " + open.process()
                    + " (" + open.application() + "), for " + Ages.text(open.age()) + ".");
        if (all.stream().allMatch(each -> each.parked().isEmpty())) return;
        store.print("");
        store.print(parked);
        store.print("→ Fix the reason, then run: " + store.command("events retry PROJECTION STREAM"));
    }
}
