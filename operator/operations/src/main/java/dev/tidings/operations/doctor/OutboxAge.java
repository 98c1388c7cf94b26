package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Check that messages leave the outbox soon. */
final class OutboxAge implements Check {

    private static final String CODE = TroubleKind.OUTBOX_OLD.code();

    private final Tables tables;
    private final Duration maxAge;

    OutboxAge(Tables tables, Duration maxAge) {
        this.tables = tables;
        this.maxAge = maxAge;
    }

    @Override
    public String about() {
        return "outbox of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        var outbox = tables.outbox();
        var oldest = outbox.oldest();
        if (oldest == null) return List.of(Finding.note(CODE, about(), "is empty"));
        var what = "rows: " + tables.count(outbox.pending()) + ", the oldest has waited for " + Ages.text(oldest);
        return List.of(
                oldest.compareTo(maxAge) <= 0
                        ? Finding.note(CODE, about(), what)
                        : Finding.of(
                                        TroubleKind.OUTBOX_OLD,
                                        "",
                                        about(),
                                        what,
                                        "Check that a service of this schema runs, and that the broker accepts its messages."
                                                + " See also the findings about held rows and lanes.")
                                .saying(Sentences.count(
                                                tables.count(outbox.pending()), "message waits", "messages wait")
                                        + " in the outbox, the oldest for " + Ages.text(oldest) + "."));
    }
}
