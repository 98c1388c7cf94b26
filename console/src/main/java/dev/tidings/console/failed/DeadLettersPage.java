package dev.tidings.console.failed;

import static java.util.Comparator.comparing;

import dev.tidings.console.web.Call;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.failed.Cause;
import dev.tidings.operations.failed.Causes;
import dev.tidings.operations.failed.Letters;
import dev.tidings.operations.services.Outage;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The dead letters of one service or of all: their causes, and a page of each service's letters. */
public record DeadLettersPage(UnhandledFilter filter, List<OfService> services, List<Outage> outages) {

    public record OfService(String name, Causes causes, Letters letters) {

        /** Returns false only if it is certain that the filter selects no letter. */
        public boolean mayHaveLetters() {
            return !causes.list().isEmpty() || !letters.list().isEmpty() || letters.next() != null;
        }
    }

    /** A cause in its service. */
    public record Row(OfService service, Cause cause) {

        /** Returns whether a bulk action can select this cause without another one. */
        public boolean isSelectable() {
            return !service.causes().overlaps(cause);
        }
    }

    static DeadLettersPage of(Call call) {
        var filter = Filters.of(call);
        var page = Letters.Page.before(Filters.number(call, "before"), Lists.rows(call));
        var answers = call.ask(service ->
                new OfService(service.name(), Causes.of(service, filter), Letters.dead(service, filter, page)));
        return new DeadLettersPage(
                filter,
                answers.values().stream().filter(OfService::mayHaveLetters).toList(),
                answers.outages());
    }

    /** Returns the causes of all services, the most recent failure first. */
    public List<Row> rows() {
        return services.stream()
                .flatMap(service -> service.causes().list().stream().map(cause -> new Row(service, cause)))
                .sorted(comparing(row -> row.cause().newest(), Comparator.<Instant>reverseOrder()))
                .toList();
    }

    public String count() {
        return Words.count(
                services.stream().mapToLong(service -> service.causes().count()).sum(),
                services.stream().allMatch(service -> service.causes().isComplete()));
    }

    public String lettersOf(Row row) {
        var position = row.service().causes().positionOf(row.cause());
        return Filters.link("failed", row.service().name(), row.cause().within(filter), "before", position);
    }

    /** Returns the address of the page that confirms a bulk action on a cause. */
    public String job(String verb, Row row) {
        return Filters.link("activity/new", row.service().name(), row.cause().within(filter), "verb", verb);
    }

    /** Does the same for all letters of a service that the filter selects. */
    public String job(String verb, OfService service) {
        return Filters.link(
                "activity/new",
                service.name(),
                filter,
                "verb",
                verb,
                "all",
                filter.equals(UnhandledFilter.ALL) ? "true" : null);
    }
}
