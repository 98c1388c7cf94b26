package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.deadletter.DeadLetterGroup;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.failed.UnhandledJson;
import dev.tidings.postgres.StoreInspection;

/** The number of messages that a verb changes. */
final class Counted {

    private Counted() {}

    static int print(Store store, StoreInspection inspected, UnhandledFilter filter, String what, boolean json) {
        var groups = inspected.deadLetters().groups(filter);
        long count = groups.stream().mapToLong(DeadLetterGroup::count).sum();
        if (json) store.print(JsonText.indented(UnhandledJson.groups(groups).put("count", count)));
        else {
            if (count > 0) store.print(ListDeadLetters.table(groups));
            store.print("Messages that " + what + ": " + count + ". Nothing was changed.");
        }
        return isShort(count, filter) ? Exit.NOT_SO : Exit.DONE;
    }

    /** Returns whether some of the chosen numbers do not exist. */
    static boolean isShort(long count, UnhandledFilter filter) {
        return filter.ids() != null && count < filter.ids().size();
    }
}
