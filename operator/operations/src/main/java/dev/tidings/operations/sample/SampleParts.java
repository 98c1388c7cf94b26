package dev.tidings.operations.sample;

import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.contract.TypeUse;
import dev.tidings.operations.doctor.BrokerInspection;
import dev.tidings.operations.doctor.Diagnosis;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.doctor.Part;
import dev.tidings.operations.flow.Depth;
import dev.tidings.operations.flow.Flow;
import dev.tidings.operations.flow.ServiceFlow;
import dev.tidings.operations.sample.Reading.Latest;
import dev.tidings.operations.services.Database;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.trend.Comparison;
import dev.tidings.operations.trend.Period;
import dev.tidings.operations.trend.ServiceTrend;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Joins the latest answers of the servers into one {@link Sample}. Not thread-safe. */
final class SampleParts {

    private static final String NOT_YET = "it has not answered yet";
    private static final String TRY_AGAIN = "Ask again in a few seconds.";

    private final List<Finding> findings = new ArrayList<>();
    private final List<ServiceFlow> services = new ArrayList<>();
    private final List<ServiceTrend> trends = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final List<String> awaited = new ArrayList<>();
    private final List<String> seen = new ArrayList<>();

    /** The doctor's report has room for one database that is down. The other outages become findings there. */
    private final List<Finding> unchecked = new ArrayList<>();

    private Map<String, Depth> depths = Map.of();
    private Part broker = new Part.NotLookedAt(EnvironmentVariables.BROKER_URI + " is not set");
    private @Nullable Part downDatabase;
    private Instant at;
    private boolean hasPolicies = true;
    private boolean hasAllTrends = true;

    SampleParts(Instant now) {
        this.at = now;
    }

    void add(Database database, Latest<DatabaseSample> latest) {
        var about = DatabaseSample.about(database);
        var sample = usable(about, latest);
        if (sample == null) {
            down(database, missing(about, latest));
            hasAllTrends = false;
            return;
        }
        services.addAll(sample.services());
        trends.addAll(sample.trends());
        hasAllTrends &= sample.outages().isEmpty()
                && sample.trends().size() == sample.services().size();
        findings.addAll(sample.checkup().findings());
        outages.addAll(sample.outages());
        for (var outage : sample.outages())
            if (outage.about().equals(about)) down(database, outage);
            else unchecked.add(finding(outage));
        if (latest.state().isCurrent()) seen.add(database.name());
        else down(database, new Outage(about, NOT_YET, TRY_AGAIN));
    }

    void add(BrokerInspection inspection, Latest<BrokerSample> latest) {
        var about = BrokerSample.about(inspection);
        hasPolicies = inspection.hasPolicies();
        var answer = usable(about, latest);
        var outage = answer == null ? missing(about, latest) : answer.outage();
        if (answer != null) {
            depths = answer.depths();
            findings.addAll(answer.findings());
            if (outage != null) outages.add(outage);
            else if (!latest.state().isCurrent()) outage = new Outage(about, NOT_YET, TRY_AGAIN);
        }
        broker = outage == null
                ? new Part.Seen(inspection.address())
                : new Part.Unreachable(inspection.address(), outage.reason(), outage.remedy());
    }

    /** The old figures of a silent server are dropped, because they would look like those of a sound one. */
    private <T> @Nullable T usable(String about, Latest<T> latest) {
        if (latest.state().isSilent()) return null;
        if (!latest.state().isCurrent() && !hasFailed(latest)) awaited.add(about);
        var value = latest.value();
        if (value != null && latest.at().isBefore(at)) at = latest.at();
        return value;
    }

    private static boolean hasFailed(Latest<?> latest) {
        return latest.value() == null && latest.state().answers() > 0;
    }

    /** Returns why there is no answer. The wait for the first one is no outage. */
    private Outage missing(String about, Latest<?> latest) {
        if (!latest.state().isSilent() && !hasFailed(latest)) return new Outage(about, NOT_YET, TRY_AGAIN);
        var outage = latest.state().isSilent()
                ? new Outage(
                        about,
                        "no answer within " + Reading.SILENCE.toSeconds() + " s",
                        "Check the server, its load and the network.")
                : new Outage(about, "the console failed to read it", "See the console's log, and please report it.");
        outages.add(outage);
        return outage;
    }

    private void down(Database database, Outage outage) {
        if (downDatabase == null)
            downDatabase = new Part.Unreachable(database.name(), outage.reason(), outage.remedy());
        else unchecked.add(finding(outage));
    }

    private static Finding finding(Outage outage) {
        return new Finding(
                Finding.Severity.ERROR,
                Sample.CHECK_FAILED,
                outage.about(),
                "cannot be checked: " + outage.reason(),
                outage.remedy());
    }

    Sample join() {
        var all = new ArrayList<>(unchecked);
        all.addAll(findings);
        var database = downDatabase == null ? new Part.Seen(String.join(", ", seen)) : downDatabase;
        var urgent = Urgency.sorted(findings);
        var flow = new Flow(services, depths, urgent);
        return new Sample(
                new Diagnosis(at, broker, database, all),
                urgent,
                List.copyOf(outages),
                List.copyOf(awaited),
                flow,
                TypeUse.allOf(flow),
                new Comparison(Period.HOUR, List.copyOf(trends), hasAllTrends),
                hasPolicies);
    }
}
