package dev.tidings.cli.subscription;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.subscription.CursorChange;
import dev.tidings.operations.subscription.Seek;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "seek",
        description = {
            "Gives a queue earlier events from the archives, runs its handlers again, or gives up what it lacks.",
            "The queue keeps running. Without --yes, it only shows its plan."
        },
        mixinStandardHelpOptions = true)
final class SeekSubscription implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "QUEUE", description = "Name of the queue, as tidings subscriptions list shows it.")
    private String queue = "";

    @Option(
            names = "--to",
            paramLabel = "TIME",
            required = true,
            description = "An age such as 3d, a time such as 2026-01-31T12:00:00Z, or now.")
    private String to = "";

    @Option(
            names = "--again",
            description = "Also runs the handlers for the messages that they have handled since then.")
    private boolean again;

    @Option(names = "--because", paramLabel = "TEXT", description = "Reason, for the audit trail.")
    private String because = "";

    @Option(names = "--yes", description = "Carries the plan out.")
    private boolean isConfirmed;

    SeekSubscription(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        var time = time();
        return store.withService(service -> {
            try {
                var seek = new Seek(service, queue, time, again);
                seek.plan().forEach(store::print);
                if (isConfirmed) seek.run(store.who(), because);
                store.print(isConfirmed ? "Done." : "→ Nothing has changed. Add --yes to carry this out.");
                return Exit.DONE;
            } catch (CursorChange.Refusal e) {
                store.complain(String.valueOf(e.getMessage()));
                return Exit.NOT_SO;
            }
        });
    }

    private @Nullable Instant time() {
        try {
            return Seek.parse(to, Instant.now());
        } catch (IllegalArgumentException e) {
            throw store.wrong("The value of --to is wrong: " + e.getMessage() + ".");
        }
    }
}
