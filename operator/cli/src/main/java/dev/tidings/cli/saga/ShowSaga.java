package dev.tidings.cli.saga;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.Service;
import dev.tidings.operations.saga.SagaJson;
import dev.tidings.operations.saga.SagaReport;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "show", description = "Shows the state and the history of one saga.", mixinStandardHelpOptions = true)
final class ShowSaga implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final SagaSelection wanted = new SagaSelection();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ShowSaga(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        return store.withOwner(wanted.toString(), service -> wanted.find(service, store) != null, this::show);
    }

    private int show(Service service) throws SQLException {
        var inspected = service.store();
        var saga = wanted.in(service, store);
        if (saga == null) return Exit.NOT_SO;
        var log = inspected.sagas().log(saga.id());
        var waits = SagaReport.openWaitsOf(service, saga.id());
        if (json) store.printJson(SagaJson.withLog(saga, waits, log));
        else store.print(new Timeline(saga, waits, log));
        return Exit.DONE;
    }

    /** Formats a time since the start of the saga. */
    static String since(Duration time) {
        return "+%d.%03d s".formatted(time.toSeconds(), time.toMillisPart());
    }
}
