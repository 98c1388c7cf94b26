package dev.tidings.cli.trend;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.trend.Change;
import dev.tidings.operations.trend.Comparison;
import dev.tidings.operations.trend.Measure;
import dev.tidings.operations.trend.Period;
import dev.tidings.operations.trend.ServiceTrend;
import dev.tidings.operations.trend.TrendJson;
import dev.tidings.operations.trend.TrendTables;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "trends",
        description = {
            "Says whether things got worse, and lists the running instances.",
            "It shows handled, failed and parked messages and the oldest age for each service and queue.",
            "Covers all schemas of the database, or only the one in --schema."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD"
        })
public final class TrendsCommand implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Option(names = "--period", paramLabel = "PERIOD", description = "hour, day or week. Default: hour.")
    private Period period = Period.HOUR;

    @Option(names = "--queue", paramLabel = "NAME", description = "Only this queue.")
    private @Nullable String queue;

    @Option(names = "--json", description = "Prints JSON, with the figures of each bucket of time.")
    private boolean json;

    public TrendsCommand(Map<String, String> variables) {
        this.store = new Store(new EnvironmentVariables(variables));
    }

    @Override
    public Integer call() {
        return store.withAllServices(this::show);
    }

    private int show(List<Service> services) throws SQLException {
        var trends = new ArrayList<ServiceTrend>();
        for (var service : services) trends.add(TrendTables.read(service, period, queue));
        if (queue != null) trends.removeIf(each -> !each.total().isKnown());
        if (trends.isEmpty()) {
            store.complain("No instance has reported the queue " + queue + " in the last two " + period.word() + "s.");
            store.complain("→ Check the name. " + store.command("trends") + " lists the queues.");
            return Exit.NOT_SO;
        }
        var comparison = new Comparison(period, trends, store.leftOut().isEmpty());
        if (json) store.printJson(TrendJson.of(comparison));
        else
            store.print(String.join(
                    System.lineSeparator(),
                    comparison.answer(),
                    Printable.of(comparison.explanation()),
                    "",
                    figures(trends),
                    "The figures of the " + period.word() + " before are in brackets, if they are known.",
                    "",
                    instances(trends)));
        return comparison.isComplete() ? Exit.DONE : Exit.NOT_SO;
    }

    private static String figures(List<ServiceTrend> trends) {
        var table = new Table("SCHEMA", "QUEUE", "TREND", "HANDLED", "FAILED", "PARKED", "OLDEST");
        for (var trend : trends) {
            table.row(cells(trend.service(), trend.total(), trend.direction()));
            for (var each : trend.queues()) table.row(cells(trend.service(), each, each.direction()));
        }
        return table.toString();
    }

    private static Object[] cells(String service, Change change, Change.Direction direction) {
        var cells = new ArrayList<>(
                List.of(service, change.queue().isEmpty() ? "(all)" : change.queue(), direction.word()));
        for (var measure : Measure.values())
            cells.add(measure.text(change.now())
                    + (change.before().isKnown() ? " (" + measure.text(change.before()) + ")" : ""));
        return cells.toArray();
    }

    private static String instances(List<ServiceTrend> trends) {
        if (trends.stream().allMatch(each -> each.instances().isEmpty())) return "No instance is running.";
        var table = new Table("SCHEMA", "INSTANCE", "HOST", "VERSION", "TIDINGS", "STARTED", "QUEUES");
        for (var trend : trends)
            for (var each : trend.instances())
                table.row(
                        trend.service(),
                        each.shortName(),
                        text(each.host()),
                        text(each.applicationVersion()),
                        text(each.tidingsVersion()),
                        text(each.startedAt() == null ? null : each.startedAt().truncatedTo(ChronoUnit.SECONDS)),
                        text(each.queues() == null ? null : String.join(", ", each.queues())));
        return table.toString();
    }

    private static String text(@Nullable Object value) {
        return value == null ? "unknown" : value.toString();
    }
}
