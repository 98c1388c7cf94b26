package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.failed.UnhandledJson;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "export",
        description = "Prints all data of dead letters as JSON, one message per line. Binary bodies are in base64.",
        mixinStandardHelpOptions = true)
final class ExportDeadLetters implements Callable<Integer> {

    private static final int AT_ONCE = 500;

    @Mixin
    private final Store store;

    @Mixin
    private final LetterSelection chosen = new LetterSelection();

    @Option(names = "--discarded", description = "Export discarded messages instead.")
    private boolean discarded;

    ExportDeadLetters(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        var filter = chosen.filter(store);
        return store.withEach(service -> export(service.store(), filter));
    }

    private int export(StoreInspection inspected, LetterFilter filter) {
        var dead = inspected.deadLetters();
        long last = 0;
        while (true) {
            var page = LetterSelection.page(dead, filter, discarded, last, AT_ONCE);
            for (var letter : page) {
                // A message that was replayed meanwhile is no longer a dead letter.
                var content = dead.find(letter.id());
                if (content.isPresent()) store.printJsonLine(UnhandledJson.of(content.get()));
            }
            if (page.size() < AT_ONCE || !store.printed()) return Exit.DONE; // the caller reports a failed output
            last = page.getLast().id();
        }
    }
}
