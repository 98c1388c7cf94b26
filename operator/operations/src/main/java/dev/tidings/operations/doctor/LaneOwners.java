package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** Check that every lane of the outbox has an owner. */
final class LaneOwners implements Check {

    private static final String CODE = TroubleKind.LANES_OWNERLESS.code();

    private static final String OWNERLESS =
            "select lane from {schema}.outbox_lane where expires_at < clock_timestamp() order by lane";

    private final Tables tables;

    LaneOwners(Tables tables) {
        this.tables = tables;
    }

    @Override
    public String about() {
        return "lanes of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        int relays = tables.store().relays();
        var lanes = tables.service().query(OWNERLESS, row -> row.getInt(1));
        if (lanes.isEmpty())
            return List.of(Finding.note(CODE, about(), "each has an owner; instances that relay: " + relays));
        if (relays > 0)
            return List.of(ownerless(
                            "without an owner: "
                                    + lanes.stream().map(String::valueOf).collect(Collectors.joining(", "))
                                    + "; instances that relay: " + relays,
                            "These instances take them within seconds. Check again. If it remains, see the services' logs.")
                    .saying("No instance owns " + Sentences.count(lanes.size(), "lane") + " of the outbox.")
                    .asWarning());
        var remedy =
                "Start a service of this schema. If one runs, check its connection to the broker. Its messages stay in"
                        + " the outbox meanwhile.";
        var nobody = "no instance relays";
        long pending = tables.outbox().pending();
        return List.of(
                pending > 0
                        ? ownerless(nobody + "; waiting rows: " + tables.count(pending), remedy)
                                .saying("No instance relays, so "
                                        + Sentences.count(tables.count(pending), "message waits", "messages wait")
                                        + " in the outbox.")
                        : Finding.note(CODE, about(), nobody + "; no waiting rows"));
    }

    private Finding ownerless(String what, String remedy) {
        return Finding.of(TroubleKind.LANES_OWNERLESS, "", about(), what, remedy);
    }
}
