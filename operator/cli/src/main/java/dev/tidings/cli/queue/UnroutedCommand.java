package dev.tidings.cli.queue;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.flow.UnroutedEvents;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "unrouted",
        description = {
            "Shows the events that reach no queue, and sends or dismisses the kept ones.",
            "Exit code 3: nothing has changed, because the type is unknown, or --yes or --out-of-order is missing."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(list | send | dismiss | watch)",
        footer = {"", "It needs the publisher's database, with the variables that tidings doctor --help lists."})
public final class UnroutedCommand {

    private UnroutedCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        return new CommandLine(new UnroutedCommand())
                .addSubcommand(new ListTypes(new Store(environment)))
                .addSubcommand(new Send(new Store(environment)))
                .addSubcommand(new Dismiss(new Store(environment)))
                .addSubcommand(new Watch(new Store(environment)));
    }

    @Command(
            name = "list",
            description = "Lists the types whose events have reached no queue.",
            mixinStandardHelpOptions = true)
    private static final class ListTypes implements Callable<Integer> {

        @Mixin
        private final Store store;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        ListTypes(Store store) {
            this.store = store;
        }

        @Override
        public Integer call() {
            return store.withEach(service -> print(new UnroutedEvents(service).list()));
        }

        private int print(List<UnroutedEvents.Type> types) {
            if (json) {
                var document = JsonText.object();
                document.putArray("types")
                        .addAll(types.stream().map(UnroutedEvents.Type::json).toList());
                store.printJson(document);
            } else store.print(types.isEmpty() ? "No event has missed its queue." : tableOf(types));
            return Exit.DONE;
        }

        private static Table tableOf(List<UnroutedEvents.Type> types) {
            var table = new Table("TYPE", "STATE", "MISSED", "KEPT", "LOST", "LAST MISSED");
            for (var each : types)
                table.row(
                        each.name(),
                        each.state(),
                        String.valueOf(each.missed()),
                        String.valueOf(each.kept()),
                        String.valueOf(each.lost()),
                        each.missedAt().truncatedTo(ChronoUnit.SECONDS).toString());
            return table;
        }
    }

    /** A verb that changes one type of one publisher. */
    private abstract static class Decision implements Callable<Integer> {

        @Mixin
        final Store store;

        @Parameters(paramLabel = "TYPE", description = "Name of the type, as tidings unrouted list shows it.")
        String type = "";

        @Option(names = "--because", paramLabel = "TEXT", description = "Reason, kept with the record.")
        String because = "";

        Decision(Store store) {
            this.store = store;
        }

        abstract int decide(UnroutedEvents events, UnroutedEvents.Type state) throws SQLException;

        @Override
        public Integer call() {
            return store.withAllServices(this::decideIn);
        }

        private int decideIn(List<Service> services) throws SQLException {
            var publishers = new ArrayList<UnroutedEvents>();
            for (var each : services)
                if (new UnroutedEvents(each).named(type).isPresent()) publishers.add(new UnroutedEvents(each));
            if (publishers.size() > 1)
                throw store.wrong("The services of several schemas publish this type. Choose one with --schema.");
            for (var events : publishers) {
                var state = events.named(type);
                if (state.isPresent()) return decide(events, state.get());
            }
            store.complain(Printable.of("No event of " + type + " has missed its queue. "
                    + store.command("unrouted list") + " shows the types."));
            return Exit.NOT_SO;
        }
    }

    @Command(
            name = "send",
            description = {"Sends the kept events of a type again.", "Start their subscribers first."},
            mixinStandardHelpOptions = true)
    private static final class Send extends Decision {

        @Option(names = "--yes", description = "Send them. Without it, the command only shows their number.")
        private boolean isConfirmed;

        @Option(names = "--out-of-order", description = "Send them although newer events have already reached a queue.")
        private boolean acceptsDisorder;

        Send(Store store) {
            super(store);
        }

        @Override
        int decide(UnroutedEvents events, UnroutedEvents.Type state) throws SQLException {
            if (!isConfirmed) {
                store.print("Kept: " + Sentences.count(state.kept(), "event") + "." + state.aboutLost() + " "
                        + UnroutedEvents.ORDER);
                store.complain("→ Nothing has changed. To send them, add --yes.");
                return Exit.NOT_SO;
            }
            if (state.isOvertaken() && !acceptsDisorder) {
                store.print(
                        "Newer events have already reached a queue. The kept ones are older. " + UnroutedEvents.ORDER);
                store.complain(
                        "→ Nothing has changed. If the order does not matter, add --out-of-order. With the archive,"
                                + " repair the queue instead: that parks each overtaken event of an ordered queue.");
                return Exit.NOT_SO;
            }
            long sent = events.send(type, store.who(), because);
            store.print("Back in the outbox: " + Sentences.count(sent, "event") + "." + state.aboutLost()
                    + " If no queue takes them, they are kept again.");
            return Exit.DONE;
        }
    }

    @Command(
            name = "dismiss",
            description = {
                "Says that a type needs no subscriber. Needs --because.",
                "It deletes the kept events, and later ones are only counted."
            },
            mixinStandardHelpOptions = true)
    private static final class Dismiss extends Decision {

        Dismiss(Store store) {
            super(store);
        }

        @Override
        int decide(UnroutedEvents events, UnroutedEvents.Type state) throws SQLException {
            if (because.isBlank()) throw store.wrong("Dismissing a type needs a reason: add --because.");
            long deleted = events.dismiss(type, store.who(), because);
            store.print(Printable.of("Dismissed: " + type + ". Deleted: " + Sentences.count(deleted, "event") + "."));
            return Exit.DONE;
        }
    }

    @Command(
            name = "watch",
            description = "Undoes a dismissal, so that events of the type are kept again.",
            mixinStandardHelpOptions = true)
    private static final class Watch extends Decision {

        Watch(Store store) {
            super(store);
        }

        @Override
        int decide(UnroutedEvents events, UnroutedEvents.Type state) throws SQLException {
            events.watch(type, store.who(), because);
            store.print(Printable.of("Watched: " + type + "."));
            return Exit.DONE;
        }
    }
}
