package dev.tidings.console.sagas;

import dev.tidings.operations.saga.SagaSummary;
import java.util.List;

/** A saga in a table, with its service. */
public record SagaRow(String service, SagaSummary saga) {

    public static List<SagaRow> of(String service, List<SagaSummary> sagas) {
        return sagas.stream().map(saga -> new SagaRow(service, saga)).toList();
    }

    public String address() {
        return SagaRoutes.address(service, saga.id());
    }

    /** Returns the beginning of the reason why the saga does not go as planned; empty if it does. */
    public String trouble() {
        var failing = saga.failing();
        var why = failing != null ? failing.why() : saga.reason();
        return why == null ? "" : SagaWords.cut(why, 300);
    }
}
