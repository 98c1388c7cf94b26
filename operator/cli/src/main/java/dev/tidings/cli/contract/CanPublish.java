package dev.tidings.cli.contract;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.cli.text.Table;
import dev.tidings.contracts.Contract;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.HttpEndpoint;
import dev.tidings.operations.access.ManagementPlugin;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "can-publish",
        description = {
            "Shows which subscribers can read a version of a message type. Run it before you publish that version.",
            "It reads the announcements of the subscribers in all schemas of the database, or only in --schema.",
            "Exit code 0: all subscribers that it finds can read the version. Otherwise 3."
        },
        mixinStandardHelpOptions = true)
final class CanPublish implements Callable<Integer> {

    @Mixin
    private final Store store;

    private final EnvironmentVariables environment;

    @Parameters(index = "0", paramLabel = "FOLDER", description = "Folder with the publisher's contracts.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path folder;

    @Parameters(index = "1", paramLabel = "TYPE", description = "Type of the message, for example user.created.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String type;

    @Parameters(index = "2", paramLabel = "VERSION", description = "Accepted version, for example 1.1.0.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String version;

    @Option(
            names = "--management",
            paramLabel = "URL",
            description = "RabbitMQ's management plug-in, for example http://127.0.0.1:15672. Finds subscribers without"
                    + " announcements, too. Needs TIDINGS_BROKER_URI.")
    private @Nullable String management;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    CanPublish(EnvironmentVariables environment) {
        this.environment = environment;
        this.store = new Store(environment);
    }

    @Override
    public Integer call() {
        var versions = ContractFolder.at(folder).versions(type);
        var wanted = versions.stream()
                .filter(contract -> contract.version().equals(version))
                .findAny()
                .orElseThrow(() -> store.wrong(
                        "There is no accepted contract of " + type + " " + version + " in " + folder + "."));
        Set<String> bound;
        try {
            bound = boundTo(wanted);
        } catch (UnreachableException e) {
            store.complain(e.address() + ": " + e.reason());
            store.complain("→ " + e.remedy());
            return Exit.FAILED;
        }
        return store.withAll(
                stores -> answer(Subscribers.of(wanted, versions, stores, store.leftOut(), bound), versions, stores));
    }

    /** @return null without {@code --management} */
    private @Nullable Set<String> boundTo(Contract contract) throws UnreachableException {
        if (management == null) return null;
        if (environment.kafkaServers() != null)
            throw store.wrong("--management does not work on Kafka. Leave it out. The doctor shows all bindings.");
        var address = HttpEndpoint.parse(management);
        if (address == null) throw store.wrong("--management must be http(s)://host:port, without credentials.");
        var broker = environment.brokerUri();
        if (broker == null) throw store.wrong("--management needs the broker's user. Set TIDINGS_BROKER_URI.");
        var plugin = new ManagementPlugin(address, BrokerAccess.of(broker));
        var queues = new TreeSet<String>();
        for (var exchange : contract.exchanges()) queues.addAll(plugin.boundTo(exchange, contract.routingKey()));
        return queues;
    }

    private int answer(Subscribers subscribers, List<Contract> versions, List<StoreInspection> stores) {
        var stored = StoredMessages.of(versions, version, stores);
        if (json) {
            var root = JsonText.object().put("type", type).put("version", version);
            root.put("fine", subscribers.areFine());
            subscribers.addTo(root.putArray("subscribers"));
            stored.addTo(root.putArray("stored"));
            store.print(JsonText.indented(root));
        } else {
            print(subscribers, stored);
        }
        return subscribers.areFine() ? Exit.DONE : Exit.NOT_SO;
    }

    private void print(Subscribers subscribers, StoredMessages stored) {
        if (subscribers.isEmpty()) store.print("No subscriber has announced that it reads " + type + ".");
        else store.print(subscribers.table(new Table("QUEUE", "SERVICE", "READS", "VERDICT", "WHY")));
        if (!stored.isEmpty()) {
            store.print("");
            store.print(stored.table(new Table("STORED", "SERVICE", "WHERE", "MESSAGES", "READER OF " + version)));
        }
        store.print("");
        store.print("→ " + advice(subscribers));
        if (management == null) store.print("  Subscribers without Tidings are not listed. --management finds them.");
    }

    private String advice(Subscribers subscribers) {
        if (subscribers.areFine()) return type + " " + version + " breaks no subscriber.";
        return subscribers.anyBreaks()
                ? "First update the subscribers that break, then publish " + type + " " + version + "."
                : "Ask the owners of the unknown subscribers whether they can read it.";
    }
}
