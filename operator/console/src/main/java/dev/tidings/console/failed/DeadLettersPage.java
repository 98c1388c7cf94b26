package dev.tidings.console.failed;

import static java.util.Comparator.comparing;

import dev.tidings.console.web.Call;
import dev.tidings.operations.cause.Cause;
import dev.tidings.operations.failed.Causes;
import dev.tidings.operations.failed.Letters;
import dev.tidings.operations.services.Outage;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The dead letters of one service or of all: their causes, and a page of each service's letters. */
public record DeadLettersPage(Map<String, String> conditions, List<OfService> services, List<Outage> outages) {

    public record OfService(String name, Causes causes, Letters letters) {

        /** Returns false only if it is certain that the filter selects no letter. */
        public boolean mayHaveLetters() {
            return !causes.list().isEmpty() || !letters.list().isEmpty() || letters.next() != null;
        }
    }

    /** A cause in its service. */
    public record Row(OfService service, Cause cause) {}

    static DeadLettersPage of(Call call) {
        var filter = Filters.ofLetters(call);
        var page = Letters.Page.before(Filters.number(call, "before"), Lists.rows(call));
        var answers = call.ask(service ->
                new OfService(service.name(), Causes.of(service, filter), Letters.dead(service, filter, page)));
        return new DeadLettersPage(
                Filters.given(call, Filters.OF_LETTERS),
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

    /** The code alone selects the letters. The other conditions make the filter and the audit trail readable. */
    private Map<String, String> narrowedTo(Cause cause) {
        var narrowed = new LinkedHashMap<>(conditions);
        narrowed.put("queue", cause.queue());
        if (cause.type() != null) narrowed.put("type", cause.type());
        narrowed.put("reason", cause.reason());
        if (cause.exception() != null) narrowed.put("exception", cause.exception());
        narrowed.put("cause", cause.code());
        return narrowed;
    }

    public String lettersOf(Row row) {
        var position = row.service().causes().positionOf(row.cause());
        return Filters.link("failed", row.service().name(), narrowedTo(row.cause()), "before", position);
    }

    /** Returns the address of the page that confirms a bulk action on a cause. */
    public String job(String verb, Row row) {
        return Filters.link("activity/new", row.service().name(), narrowedTo(row.cause()), "verb", verb);
    }

    /** Does the same for all letters of a service that the filter selects. */
    public String job(String verb, OfService service) {
        return Filters.link(
                "activity/new", service.name(), conditions, "verb", verb, "all", conditions.isEmpty() ? "true" : null);
    }
}
