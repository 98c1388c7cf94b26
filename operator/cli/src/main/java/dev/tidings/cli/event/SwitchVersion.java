package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Table;
import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.eventstore.SwitchResult.Different;
import dev.tidings.eventstore.SwitchResult.NotReady;
import dev.tidings.eventstore.SwitchResult.Switched;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.EventActions;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "switch",
        description = "Compares the tables of two versions of a projection, and makes the other version live.",
        mixinStandardHelpOptions = true)
final class SwitchVersion implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "PROJECTION", description = "Version that becomes live, for example customer-orders.v2.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String projection;

    @Option(names = "--accept-differences", description = "Switch even if the tables have different rows.")
    private boolean accepts;

    @Option(
            names = "--within",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "Time for both versions to reach the same event. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    SwitchVersion(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        if (seconds < 1) throw store.wrong("--within must be 1 or more.");
        return store.withService(this::change);
    }

    private int change(Service service) {
        var differences = accepts ? Differences.ACCEPTED : Differences.REFUSED;
        return report(new EventActions(service, store.who(), "")
                .switchTo(projection, differences, Duration.ofSeconds(seconds)));
    }

    private int report(SwitchResult result) {
        return switch (result) {
            case Switched() -> {
                store.print(projection + " is live.");
                yield Exit.DONE;
            }
            case NotReady(var why) -> {
                store.complain(why);
                yield Exit.NOT_SO;
            }
            case Different different -> {
                show(different);
                yield Exit.NOT_SO;
            }
        };
    }

    private void show(Different different) {
        var table = new Table("VIEW", "ONLY IN THE LIVE VERSION", "ONLY IN " + projection);
        for (var each : different.differences()) table.row(each.view(), each.onlyInLive(), each.onlyInNew());
        store.print(table);
        store.complain("The tables have different rows. Nothing was changed.");
        store.complain("→ If " + projection + " is right: "
                + store.command("events switch " + projection + " --accept-differences"));
    }
}
