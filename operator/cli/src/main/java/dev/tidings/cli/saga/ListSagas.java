package dev.tidings.cli.saga;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.AgeOptions;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.Service;
import dev.tidings.operations.saga.SagaJson;
import dev.tidings.operations.saga.SagaLookup;
import dev.tidings.operations.text.Ages;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaFilter;
import dev.tidings.saga.Sagas.SagaView;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists sagas, the newest first.", mixinStandardHelpOptions = true)
final class ListSagas implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final AgeOptions ages = new AgeOptions();

    @Option(names = "--name", paramLabel = "SAGA", description = "Only with this name.")
    private @Nullable String name;

    @Option(names = "--status", paramLabel = "STATUS", description = "Only with this status: ${COMPLETION-CANDIDATES}.")
    private @Nullable SagaStatus status;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description = "Maximum number of sagas, 1 to 10000. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ListSagas(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        if (limit < 1 || limit > 10_000) throw store.wrong("--limit must be 1 to 10000.");
        return store.withEach(this::list);
    }

    private int list(Service service) throws SQLException {
        var sagas = SagaLookup.list(service, new SagaFilter(name, status), ages.range(), limit);
        if (json) store.printJson(SagaJson.list(sagas));
        else print(sagas);
        return Exit.DONE;
    }

    private void print(List<SagaView> sagas) {
        if (sagas.isEmpty()) {
            store.print("No sagas found.");
            return;
        }
        var table = new Table("ID", "SAGA", "KEY", "STATUS", "CHANGED", "STEPS", "WHY");
        for (var saga : sagas)
            table.row(
                    saga.id(),
                    saga.name() + " v" + saga.version(),
                    saga.key(),
                    saga.status(),
                    Ages.text(Duration.between(saga.changed(), Instant.now()).abs()) + " ago",
                    steps(saga),
                    Printable.orDash(saga.reason()));
        store.print(table);
        if (sagas.size() == limit) store.print("There may be more. Use --limit, --name or --status.");
    }

    static String steps(SagaView saga) {
        return saga.steps().isEmpty()
                ? "-"
                : saga.steps().stream()
                        .map(step -> step.name() + " " + step.phase())
                        .collect(Collectors.joining(", "));
    }
}
