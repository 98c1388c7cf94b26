package dev.tidings.cli.saga;

import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.Service;
import dev.tidings.operations.saga.SagaLookup;
import dev.tidings.operations.story.Story;
import dev.tidings.saga.Sagas.SagaView;
import java.sql.SQLException;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that choose one saga: its id or its business key. */
final class SagaSelection {

    private static final Pattern AN_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    @Parameters(arity = "0..1", paramLabel = "ID", description = "Id or business key, as list shows them.")
    private @Nullable String id;

    @Option(names = "--name", paramLabel = "SAGA", description = "Only a saga with this name.")
    private @Nullable String name;

    @Option(names = "--key", paramLabel = "KEY", description = "Business key of the saga, instead of an ID.")
    private @Nullable String key;

    boolean namesOne() {
        return id != null || key != null;
    }

    @Nullable
    String name() {
        return name;
    }

    /** Returns the saga. If it does not exist, prints that and returns null. */
    @Nullable
    SagaView in(Service service, Store store) throws SQLException {
        var found = find(service, store);
        if (found == null) store.complain("There is no such saga.");
        return found;
    }

    /** A key can be a UUID, too. An id wins over it. */
    @Nullable
    SagaView find(Service service, Store store) throws SQLException {
        var text = id == null ? key : id;
        if (text == null || (id != null && key != null))
            throw store.wrong("Choose one saga, by its ID or with --name and --key.");
        if (id != null && AN_ID.matcher(id).matches()) {
            var saga = service.store().sagas().find(UUID.fromString(id));
            if (saga != null && (name == null || name.equals(saga.name()))) return saga;
        }
        var exact = withKey(service, store, text);
        return exact == null && AN_ID.matcher(text).matches()
                ? withKey(service, store, Story.usualSpelling(text))
                : exact;
    }

    private @Nullable SagaView withKey(Service service, Store store, String text) throws SQLException {
        if (name != null) return service.store().sagas().find(name, text);
        var sagas = SagaLookup.withKey(service, text);
        if (sagas.size() > 1)
            throw store.wrong("Several sagas have this key. Choose one: "
                    + sagas.stream()
                            .map(saga -> "--name " + Printable.of(saga.name()))
                            .collect(Collectors.joining(" or ")));
        return sagas.isEmpty() ? null : sagas.getFirst();
    }

    @Override
    public String toString() {
        return "saga " + (name == null ? "" : name + " ") + (id == null ? key : id);
    }
}
