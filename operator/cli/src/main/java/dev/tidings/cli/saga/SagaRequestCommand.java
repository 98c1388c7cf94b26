package dev.tidings.cli.saga;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.AgeOptions;
import dev.tidings.operations.Service;
import dev.tidings.operations.saga.ResumableSagas;
import dev.tidings.operations.saga.SagaJson;
import dev.tidings.operations.saga.SagaRequests;
import dev.tidings.operations.saga.SagaRequests.Answer;
import dev.tidings.operations.saga.SagaRequests.Asking;
import dev.tidings.saga.SagaRequest;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A request to one saga. The service that defines the saga carries it out. */
abstract class SagaRequestCommand implements Callable<Integer> {

    @Mixin
    final Store store;

    @Mixin
    final SagaSelection wanted = new SagaSelection();

    private final SagaRequest request;

    @Option(names = "--because", paramLabel = "TEXT", required = true, description = "Reason, for the saga's log.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    String because;

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    private SagaRequestCommand(Store store, SagaRequest request) {
        this.store = store;
        this.request = request;
    }

    @Command(
            name = "resume",
            description = "Retries the step on which a saga is stuck.",
            mixinStandardHelpOptions = true)
    static final class Resume extends SagaRequestCommand {

        @Option(
                names = "--all",
                description = "All stuck sagas without a pending request, up to 1000. --name and the ages narrow them.")
        private boolean all;

        @Mixin
        private final AgeOptions ages = new AgeOptions();

        @Option(names = "--dry-run", description = "With --all: only count the sagas.")
        private boolean dryRun;

        Resume(Store store) {
            super(store, SagaRequest.RESUME);
        }

        @Override
        int ask(Service service) throws SQLException {
            if (!all && (dryRun || !ages.range().isAny())) throw store.wrong("--dry-run and the ages need --all.");
            if (!all) return super.ask(service);
            if (wanted.namesOne()) throw store.wrong("Choose either one saga, or --all.");
            var chosen = ResumableSagas.of(service, List.of(), wanted.name(), ages.range());
            long asked = dryRun
                    ? 0
                    : ResumableSagas.resume(service, chosen.ids(), chosen.lastChange(), store.who(), because);
            if (json) store.printJson(chosen.json(asked));
            else print(chosen, asked);
            return !dryRun && (chosen.hasMore() || asked < chosen.sagas().size()) ? Exit.NOT_SO : Exit.DONE;
        }

        private void print(ResumableSagas chosen, long asked) {
            int count = chosen.sagas().size();
            var sagas = count + (count == 1 ? " saga." : " sagas.");
            if (count == 0) store.print("No stuck saga without a pending request matches.");
            else if (dryRun) store.print("Would resume " + sagas);
            else
                store.print("Requested for " + asked + " of " + sagas + " The service acts within seconds. To check: "
                        + store.command("saga list --status STUCK"));
            if (chosen.hasMore()) store.print("More sagas are stuck than one call resumes. Repeat it for the others.");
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

    int ask(Service service) throws SQLException {
        var saga = wanted.in(service, store);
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
