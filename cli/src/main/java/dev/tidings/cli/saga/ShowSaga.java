package dev.tidings.cli.saga;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.saga.SagaJson;
import dev.tidings.postgres.StoreInspection;
import dev.tidings.saga.Sagas.SagaTransition;
import dev.tidings.saga.Sagas.SagaView;
import java.time.Duration;
import java.util.List;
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
        return store.withOwner(
                wanted.toString(),
                service -> wanted.find(service.store(), store) != null,
                service -> show(service.store()));
    }

    private int show(StoreInspection inspected) {
        var saga = wanted.in(inspected, store);
        if (saga == null) return Exit.NOT_SO;
        var log = inspected.sagas().log(saga.id());
        if (json) store.printJson(SagaJson.withLog(saga, log));
        else print(saga, log);
        return Exit.DONE;
    }

    private void print(SagaView saga, List<SagaTransition> log) {
        store.print(new Timeline(saga, log));
    }

    /** Formats a time since the start of the saga. */
    static String since(Duration time) {
        return "+%d.%03d s".formatted(time.toSeconds(), time.toMillisPart());
    }
}
