package dev.tidings.cli.saga;

import dev.tidings.cli.access.Store;
import dev.tidings.postgres.StoreInspection;
import dev.tidings.saga.Sagas.SagaView;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that choose one saga: its id, or its name and business key. */
final class SagaSelection {

    @Parameters(arity = "0..1", paramLabel = "ID", converter = SagaIds.class, description = "Id, as list shows it.")
    private @Nullable UUID id;

    @Option(names = "--name", paramLabel = "SAGA", description = "Name of the saga, with --key instead of an ID.")
    private @Nullable String name;

    @Option(names = "--key", paramLabel = "KEY", description = "Business key of the saga, with --name.")
    private @Nullable String key;

    /** Returns the saga. If it does not exist, prints that and returns null. */
    @Nullable
    SagaView in(StoreInspection inspected, Store store) {
        var found = find(inspected, store);
        if (found == null) store.complain("There is no such saga.");
        return found;
    }

    @Nullable
    SagaView find(StoreInspection inspected, Store store) {
        if (id != null && name == null && key == null) return inspected.sagas().find(id);
        if (id == null && name != null && key != null) return inspected.sagas().find(name, key);
        throw store.wrong("Choose one saga, by its ID or with --name and --key.");
    }

    @Override
    public String toString() {
        return "saga " + (id == null ? name + " " + key : id);
    }
}
