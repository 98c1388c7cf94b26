package dev.tidings.console.events;

import dev.tidings.operations.event.ParkedStreams;
import dev.tidings.operations.event.ProjectionReport;
import dev.tidings.operations.event.ProjectionReport.Projection;
import java.util.List;

/** One version of a projection, with a page of its parked streams. */
public record ProjectionPage(String service, ProjectionReport report, Projection projection, ParkedStreams parked) {

    public List<EventsPage.Row> versions() {
        return report.versionsOf(projection).stream()
                .map(each -> new EventsPage.Row(service, each))
                .toList();
    }

    public boolean isRetrying() {
        return parked.statuses().stream().anyMatch(each -> each.isRetryRequested());
    }
}
