package dev.tidings.operations.sample;

import dev.tidings.operations.Service;
import dev.tidings.operations.doctor.Checkup;
import dev.tidings.operations.doctor.Doctor;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.flow.FlowTables;
import dev.tidings.operations.flow.ServiceFlow;
import dev.tidings.operations.services.Database;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.services.Services;
import dev.tidings.operations.text.Tool;
import dev.tidings.operations.trend.Period;
import dev.tidings.operations.trend.ServiceTrend;
import dev.tidings.operations.trend.TrendTables;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The figures and findings of one database.
 *
 * @param names the names of all services when it was read. A schema in another database can change them
 * @param outages of the database, or of some of its services
 */
record DatabaseSample(
        List<String> names,
        List<ServiceFlow> services,
        List<ServiceTrend> trends,
        Checkup checkup,
        List<Outage> outages) {

    static DatabaseSample read(Services all, Database database) {
        var found = all.in(database);
        var names = all.names();
        var flows = new ArrayList<ServiceFlow>();
        var trends = new ArrayList<ServiceTrend>();
        var outages = new ArrayList<>(found.outages());
        if (outages.stream().anyMatch(outage -> outage.about().equals(about(database))))
            return new DatabaseSample(names, flows, trends, new Checkup(List.of(), List.of()), outages);
        for (var service : found.values()) {
            var flow = all.ask(service, FlowTables::read);
            flows.addAll(flow.values());
            outages.addAll(flow.outages());
            if (!flow.outages().isEmpty()) continue;
            // A role may lack the right to read trends. That is no outage of the service; the page Trends says why.
            trends.addAll(all.ask(service, each -> TrendTables.read(each, Period.HOUR, null))
                    .values());
        }
        return new DatabaseSample(names, flows, trends, examine(all, database, found.values(), outages), outages);
    }

    boolean isDown() {
        return services.isEmpty() && !outages.isEmpty();
    }

    static String about(Database database) {
        return "database " + database.name();
    }

    private static Checkup examine(Services all, Database database, List<Service> services, List<Outage> outages) {
        var checkup = Doctor.examine(database.source(), services);
        var findings = new ArrayList<Finding>();
        for (var each : checkup.findings())
            findings.add(each.code().equals(Sample.CHECK_FAILED) ? masked(each, all) : each);
        boolean hasQueues = findQueues(all, database, outages);
        if (services.isEmpty() && outages.isEmpty() && !hasQueues)
            findings.add(new Finding(
                    Finding.Severity.ERROR,
                    "tables-missing",
                    about(database),
                    "no schema has the tables of Tidings",
                    "Correct the address of the database, or create the tables: " + Tool.COMMAND
                            + " schema prints the SQL."));
        return new Checkup(findings, checkup.queues());
    }

    private static boolean findQueues(Services all, Database database, List<Outage> outages) {
        try {
            return all.findQueues(database);
        } catch (SQLException e) {
            if (outages.isEmpty()) outages.add(all.outage(about(database), e));
            return false;
        }
    }

    /** The driver's own words may repeat a password. */
    private static Finding masked(Finding finding, Services all) {
        var what = all.withoutSecrets(finding.what());
        return new Finding(
                finding.severity(), finding.code(), finding.about(), what, finding.remedy(), finding.origin());
    }
}
