package dev.tidings.cli.saga;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.Service;
import dev.tidings.operations.saga.SagaJson;
import dev.tidings.operations.saga.SagaRequests;
import dev.tidings.operations.saga.SagaRequests.Answer;
import dev.tidings.operations.saga.SagaRequests.Asking;
import dev.tidings.saga.SagaRequest;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A request to one saga. The service that defines the saga carries it out. */
abstract class SagaRequestCommand implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final SagaSelection wanted = new SagaSelection();

    private final SagaRequest request;

    @Option(names = "--because", paramLabel = "TEXT", required = true, description = "Reason, for the saga's log.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String because;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private SagaRequestCommand(Store store, SagaRequest request) {
        this.store = store;
        this.request = request;
    }

    @Command(
            name = "resume",
            description = "Retries the step on which a saga is stuck.",
            mixinStandardHelpOptions = true)
    static final class Resume extends SagaRequestCommand {
        Resume(Store store) {
            super(store, SagaRequest.RESUME);
        }
    }

    @Command(
            name = "skip",
            description = "Marks the step on which a saga is stuck as resolved manually.",
            mixinStandardHelpOptions = true)
    static final class Skip extends SagaRequestCommand {
        Skip(Store store) {
            super(store, SagaRequest.SKIP);
        }
    }

    @Command(
            name = "retry",
            description = "Sends the pending command of a saga again, without waiting for its timeout.",
            mixinStandardHelpOptions = true)
    static final class Retry extends SagaRequestCommand {
        Retry(Store store) {
            super(store, SagaRequest.RETRY);
        }
    }

    @Command(
            name = "cancel",
            description = "Undoes the steps of a running saga. Not possible after an irreversible step.",
            mixinStandardHelpOptions = true)
    static final class Cancel extends SagaRequestCommand {
        Cancel(Store store) {
            super(store, SagaRequest.CANCEL);
        }
    }

    @Override
    public Integer call() {
        if (because.isBlank()) throw store.wrong("--because needs a reason.");
        return store.withService(this::ask);
    }

    private int ask(Service service) throws SQLException {
        var saga = wanted.in(service.store(), store);
        if (saga == null) return Exit.NOT_SO;
        var answer = SagaRequests.ask(service, saga.id(), new Asking(request, store.who(), because, null));
        boolean asked = answer instanceof Answer.Asked;
        if (json) store.printJson(SagaJson.asked(asked));
        else if (asked)
            store.print(
                    "Requested. The service acts within seconds. To check: " + store.command("saga show " + saga.id()));
        else if (answer instanceof Answer.NotAllowed(var why)) store.print(why);
        else store.complain("There is no such saga.");
        return asked ? Exit.DONE : Exit.NOT_SO;
    }
}
