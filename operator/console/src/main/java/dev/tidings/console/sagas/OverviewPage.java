package dev.tidings.console.sagas;

import dev.tidings.operations.saga.SagaCounts;
import dev.tidings.operations.saga.SagaCounts.OfName;
import dev.tidings.operations.saga.SagaOverview;
import dev.tidings.operations.saga.SagaSummary;
import dev.tidings.operations.services.Answers;
import dev.tidings.saga.SagaStatus;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The sagas of all services at a glance. */
public record OverviewPage(Answers<SagaOverview> answers) {

    public record Counted(String service, OfName counts, boolean hasOlder) {}

    public List<Counted> names() {
        return answers.answers().stream()
                .flatMap(each -> each.value().counts().names().stream()
                        .map(name -> new Counted(
                                each.service().name(),
                                name,
                                each.value().counts().hasOlder())))
                .sorted(Comparator.comparing(Counted::counts, SagaCounts.URGENT_FIRST))
                .toList();
    }

    public long total(ToLongFunction<OfName> count) {
        return names().stream().map(Counted::counts).mapToLong(count).sum();
    }

    public boolean hasMoreActive() {
        return names().stream().anyMatch(each -> each.counts().hasMoreActive());
    }

    public boolean hasMoreNames() {
        return answers.values().stream().anyMatch(each -> each.counts().names().size() == SagaCounts.MOST_NAMES);
    }

    public boolean hasOlder() {
        return names().stream().anyMatch(Counted::hasOlder);
    }

    public List<SagaRow> troubled() {
        return first(SagaOverview::troubled);
    }

    public List<SagaRow> overdue() {
        return first(SagaOverview::overdue);
    }

    public List<SagaRow> slowest() {
        return first(SagaOverview::slowest);
    }

    private List<SagaRow> first(Function<SagaOverview, List<SagaSummary>> sagas) {
        return answers.answers().stream()
                .flatMap(each -> SagaRow.of(each.service().name(), sagas.apply(each.value())).stream())
                .sorted(Comparator.comparing((SagaRow row) -> row.saga().status() != SagaStatus.STUCK)
                        .thenComparing(row -> row.saga().begun()))
                .limit(SagaOverview.FIRST)
                .toList();
    }
}
