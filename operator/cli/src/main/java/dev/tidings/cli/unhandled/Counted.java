package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.deadletter.DeadLetterGroup;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.failed.CauseScan;
import dev.tidings.operations.failed.UnhandledJson;
import java.sql.SQLException;

/** The number of messages that a verb changes. */
final class Counted {

    private Counted() {}

    static int print(Store store, Service service, LetterFilter filter, String what, boolean json) throws SQLException {
        var groups = CauseScan.all(service, filter);
        long count = groups.stream().mapToLong(DeadLetterGroup::count).sum();
        if (json) store.print(JsonText.indented(UnhandledJson.groups(groups).put("count", count)));
        else {
            if (count > 0) store.print(ListDeadLetters.table(groups));
            store.print("Messages that " + what + ": " + count + ". Nothing was changed.");
        }
        return isShort(count, filter.conditions()) ? Exit.NOT_SO : Exit.DONE;
    }

    /** Returns whether some of the chosen numbers do not exist. */
    static boolean isShort(long count, UnhandledFilter filter) {
        return filter.ids() != null && count < filter.ids().size();
    }
}
