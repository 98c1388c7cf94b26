package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.EventActions;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "erase",
        description = {
            "Deletes the key of a person, so that their personal data in events, messages and sagas of this schema",
            "becomes unreadable. This cannot be undone. Projections receive the event PersonErased."
        },
        mixinStandardHelpOptions = true)
final class ErasePerson implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "PERSON", description = "Id of the person, as in the events.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String person;

    ErasePerson(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        return store.withService(this::erase);
    }

    private int erase(Service service) throws SQLException {
        if (!new EventActions(service, store.who(), "").erase(person)) {
            store.complain("There is no personal data of " + person + " in schema " + service.name() + ".");
            return Exit.NOT_SO;
        }
        store.print("The personal data of " + person + " is erased in schema " + service.name() + ".");
        store.print("→ Erase the person in other schemas, too. Old backups still contain the key.");
        return Exit.DONE;
    }
}
