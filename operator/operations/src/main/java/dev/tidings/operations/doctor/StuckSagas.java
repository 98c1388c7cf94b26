package dev.tidings.operations.doctor;

import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaFilter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

final class StuckSagas implements Check {

    private static final String CODE = TroubleKind.SAGAS_STUCK.code();
    private static final int NAMED = 3;

    private final Tables tables;

    StuckSagas(Tables tables) {
        this.tables = tables;
    }

    @Override
    public String about() {
        return "sagas of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        var stuck = tables.troubles(TroubleKind.SAGAS_STUCK);
        if (stuck.isEmpty()) return List.of(Finding.note(CODE, about(), "none is stuck"));
        var findings = new ArrayList<Finding>();
        for (var saga : stuck) findings.add(stuck(saga));
        return findings;
    }

    private Finding stuck(Tables.Found saga) {
        var latest = tables.store().sagas().list(new SagaFilter(saga.name(), SagaStatus.STUCK), NAMED);
        var count =
                (saga.count() < TroubleRecords.BOUND ? "" : "at least ") + Math.min(saga.count(), TroubleRecords.BOUND);
        return Finding.of(
                        TroubleKind.SAGAS_STUCK,
                        saga.name(),
                        "saga " + saga.name(),
                        "stuck: " + count + "; the latest: "
                                + latest.stream()
                                        .map(each -> each.id() + " (" + each.reason() + ")")
                                        .collect(Collectors.joining(", ")),
                        "Fix the reason, then run " + Tool.COMMAND + " saga resume ID --because TEXT --schema "
                                + tables.schema()
                                + " for each, or with --all --name " + saga.name()
                                + " in place of the ID. Or do the step by hand, and run saga skip ID --because TEXT. saga list --status STUCK --name "
                                + saga.name() + " lists them.")
                .saying(Sentences.count(count, "saga is", "sagas are") + " stuck."
                        + (latest.isEmpty()
                                ? ""
                                : " The latest reason is "
                                        + Sentences.quoted(latest.getFirst().reason()) + "."));
    }
}
