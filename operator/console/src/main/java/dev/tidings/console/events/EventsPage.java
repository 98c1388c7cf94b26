package dev.tidings.console.events;

import dev.tidings.operations.event.ProjectionReport;
import dev.tidings.operations.event.ProjectionReport.Projection;
import dev.tidings.operations.event.Streams;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.services.Answers.Answer;
import java.util.Comparator;
import java.util.List;

/** The projections and streams of all services. */
public record EventsPage(Streams.Query query, Answers<OfService> answers) {

    public record OfService(ProjectionReport report, List<Streams.OfType> types, Streams streams) {}

    public record Row(String service, Projection projection) {}

    /** Returns the projections, those in trouble first. */
    public List<Row> projections() {
        return answers.answers().stream()
                .flatMap(each -> each.value().report().projections().stream()
                        .map(projection -> new Row(each.service().name(), projection)))
                .sorted(Comparator.comparing(row -> Condition.of(row.projection())))
                .toList();
    }

    /** Returns the services that have any stream. */
    public List<Answer<OfService>> withStreams() {
        return answers.answers().stream()
                .filter(each -> !each.value().types().isEmpty())
                .toList();
    }

    public List<String> types() {
        return answers.values().stream()
                .flatMap(each -> each.types().stream())
                .map(Streams.OfType::type)
                .distinct()
                .sorted()
                .toList();
    }
}
