package dev.tidings.operations.doctor;

import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.StoreInspection;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaFilter;
import dev.tidings.spi.store.Attention;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

final class StuckSagas implements Check {

    private static final String CODE = "sagas-stuck";
    private static final int NAMED = 3;

    private final StoreInspection store;

    StuckSagas(StoreInspection store) {
        this.store = store;
    }

    @Override
    public String about() {
        return "sagas of " + store.schema();
    }

    @Override
    public List<Finding> look() {
        var stuck = store.attention().stuckSagas();
        if (stuck.isEmpty()) return List.of(Finding.note(CODE, about(), "none is stuck"));
        var findings = new ArrayList<Finding>();
        for (var saga : stuck) findings.add(stuck(saga));
        return findings;
    }

    private Finding stuck(Attention.Count saga) {
        var latest = store.sagas().list(new SagaFilter(saga.what(), SagaStatus.STUCK), NAMED);
        return Finding.error(
                CODE,
                "saga " + saga.what(),
                "stuck: " + (saga.count() < Attention.BOUND ? "" : "at least ") + saga.count() + "; the latest: "
                        + latest.stream()
                                .map(each -> each.id() + " (" + each.reason() + ")")
                                .collect(Collectors.joining(", ")),
                "Fix the reason, then run " + Tool.COMMAND + " saga resume ID --because TEXT --schema " + store.schema()
                        + " for each. Or do the step by hand, and run saga skip ID --because TEXT. saga list --status STUCK lists all.");
    }
}
