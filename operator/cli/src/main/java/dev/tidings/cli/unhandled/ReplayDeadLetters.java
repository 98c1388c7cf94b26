package dev.tidings.cli.unhandled;

import static java.util.Objects.requireNonNull;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.json.internal.JsonBytes;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.failed.BodyText;
import dev.tidings.operations.failed.EditedIdentity;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.Selection;
import dev.tidings.operations.job.Verb;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "replay",
        description = {
            "Sends dead letters back to their handlers. Each keeps its id and takes effect once.",
            "If it is interrupted, run it again: no message is lost."
        },
        mixinStandardHelpOptions = true)
final class ReplayDeadLetters implements Callable<Integer> {

    /** Larger than any message that the broker accepts. */
    private static final long LARGEST_BODY = 128L << 20;

    @Mixin
    private final Store store;

    @Mixin
    private final LetterSelection chosen = new LetterSelection();

    @Option(names = "--all", description = "All dead letters.")
    private boolean all;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "500",
            description = "Maximum number of messages per second. Default: ${DEFAULT-VALUE}.")
    private int rate;

    @Option(
            names = "--stop-above",
            paramLabel = "PERCENT",
            defaultValue = "10",
            description =
                    "Stop if a larger percentage fails again, 0 to 100. Default: ${DEFAULT-VALUE}. 100 never stops.")
    private double stopAbove;

    @Option(
            names = "--body",
            paramLabel = "FILE",
            description = "File with a new JSON body for one message. The original body is kept.")
    private @Nullable Path body;

    @Option(names = "--dry-run", description = "Only count the messages.")
    private boolean dryRun;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ReplayDeadLetters(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        var filter = chosen.filter(store, all);
        var pace = pace();
        var edited = body == null ? null : body(body);
        if (edited != null && !isOneNumber(filter))
            throw store.wrong("--body needs the number of one message, and no other filter.");
        return store.withService(service -> {
            if (dryRun) return Counted.print(store, service, filter, "would be replayed", json);
            return edited == null ? replay(service, filter, pace) : replay(service, filter, edited);
        });
    }

    private static boolean isOneNumber(LetterFilter filter) {
        var ids = filter.conditions().ids();
        return ids != null && ids.size() == 1 && filter.equals(LetterFilter.of(UnhandledFilter.ALL.ids(ids)));
    }

    private ReplayPace pace() {
        if (rate < 1) throw store.wrong("--rate must be 1 or more.");
        if (!(stopAbove >= 0 && stopAbove <= 100)) throw store.wrong("--stop-above must be 0 to 100.");
        return ReplayPace.DEFAULT.perSecond(rate).stopAbove(stopAbove / 100);
    }

    private String body(Path file) {
        try {
            if (Files.size(file) > LARGEST_BODY) throw store.wrong("--body: " + file + " is larger than any message.");
            var text = JsonBytes.textOf(Files.readAllBytes(file));
            if (text.isBlank()) throw store.wrong("--body: " + file + " is empty.");
            var fault = JsonText.fault(text);
            if (fault != null) throw store.wrong("--body: " + file + " is not JSON, " + fault);
            return text;
        } catch (NoSuchFileException e) {
            throw store.wrong("--body: there is no file " + file + ".");
        } catch (AccessDeniedException e) {
            throw store.wrong("--body: " + file + " cannot be read by this user.");
        } catch (IOException e) {
            throw store.wrong("--body: " + file + " cannot be read: " + e.getMessage() + ".");
        } catch (IllegalArgumentException e) {
            throw store.wrong("--body: " + file + " " + e.getMessage());
        }
    }

    private int replay(Service service, LetterFilter filter, String text) throws SQLException {
        long id = requireNonNull(filter.conditions().ids()).iterator().next();
        var found = service.store().deadLetters().find(id);
        if (found.isEmpty()) return report(0, 0, false, filter);
        try {
            var edited = BodyText.body(text, found.get().properties());
            EditedIdentity.requireSame(
                    found.get().letter(), found.get().properties(), found.get().body(), edited);
            var action = store.action(Verb.REPLAY.command(), Selection.inWords(filter) + ", with an edited body", "");
            long count =
                    service.act(action, bound -> bound.store().deadLetters().replay(id, edited) ? 1 : 0);
            return report(count, 0, false, filter);
        } catch (IllegalArgumentException e) {
            throw store.wrong("--body: " + body + " cannot be replayed: " + e.getMessage());
        }
    }

    private int replay(Service service, LetterFilter filter, ReplayPace pace)
            throws SQLException, InterruptedException {
        var job = BulkChange.run(store, service, Verb.REPLAY, filter, "", pace);
        var progress = job.progress();
        int exit = report(progress.changed(), progress.failedAgain(), job.state() == Job.State.STOPPED, filter);
        return BulkChange.exit(store, job, exit);
    }

    private int report(long count, long failed, boolean stopped, LetterFilter filter) {
        if (json)
            store.print(JsonText.indented(
                    Json.result("replayed", count).put("failedAgain", failed).put("stopped", stopped)));
        else {
            store.print("Replayed: " + count + (failed == 0 ? "." : ", failed again so far: " + failed + "."));
            if (stopped)
                store.complain(
                        "Stopped, because too many messages failed again. See " + store.command("dlq list --group")
                                + ", fix the cause and run this again. --stop-above 100 never stops.");
        }
        return stopped || Counted.isShort(count, filter.conditions()) ? Exit.NOT_SO : Exit.DONE;
    }
}
